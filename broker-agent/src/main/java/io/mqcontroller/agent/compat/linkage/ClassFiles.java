package io.mqcontroller.agent.compat.linkage;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.classfile.Attributes;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.FieldModel;
import java.lang.classfile.MethodModel;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Reads the declarations of the classes that a class loader would load, and looks members up as the JVM does. */
public final class ClassFiles {
    private static final ClassFile PARSER =
            ClassFile.of(ClassFile.DebugElementsOption.DROP_DEBUG, ClassFile.LineNumbersOption.DROP_LINE_NUMBERS);

    private final ClassLoader loader;
    private final Map<String, Optional<Declaration>> declarations = new HashMap<>();
    private final Map<String, List<Declaration>> hierarchies = new HashMap<>();

    /** @param supertypes the superclass first */
    record Declaration(String name, int access, List<String> supertypes, List<Member> members) {
        boolean has(int flags) {
            return (access & flags) != 0;
        }

        Optional<Member> member(String memberName, String descriptor) {
            for (Member member : members) {
                if (member.name().equals(memberName) && member.descriptor().equals(descriptor)) {
                    return Optional.of(member);
                }
            }
            return Optional.empty();
        }
    }

    public ClassFiles(ClassLoader loader) {
        this.loader = loader;
    }

    /** The members that this class declares itself; none if the class is missing. */
    public List<Member> declaredMembers(String type) {
        return declaration(type).map(Declaration::members).orElse(List.of());
    }

    /** Whether this ASCII text is in the class file: in a string literal, or in the name of something that the class uses. */
    public boolean mentions(String type, String text) {
        return bytes(type)
                .filter(bytes -> new String(bytes, StandardCharsets.ISO_8859_1).contains(text))
                .isPresent();
    }

    /** The class and all its supertypes that exist: classes before interfaces, the nearest first. */
    List<Declaration> hierarchy(String type) {
        List<Declaration> known = hierarchies.get(type);
        if (known != null) {
            return known;
        }
        Map<String, Declaration> found = new LinkedHashMap<>();
        declaration(type).ifPresent(own -> {
            found.put(type, own);
            for (String supertype : own.supertypes()) {
                hierarchy(supertype).forEach(above -> found.putIfAbsent(above.name(), above));
            }
        });
        List<Declaration> all = List.copyOf(found.values());
        hierarchies.put(type, all);
        return all;
    }

    /** The member that a reference to this class resolves to. */
    Optional<Member> resolve(String type, String name, String descriptor) {
        for (Declaration declaring : hierarchy(type)) {
            Optional<Member> member = declaring.member(name, descriptor);
            if (member.isPresent() || name.equals("<init>")) {
                return member;
            }
        }
        return Optional.empty();
    }

    Optional<Declaration> declaration(String type) {
        return declarations.computeIfAbsent(type, name -> model(name).map(ClassFiles::declarationOf));
    }

    Optional<ClassModel> model(String type) {
        return bytes(type).map(PARSER::parse);
    }

    private Optional<byte[]> bytes(String type) {
        try (InputStream in = loader.getResourceAsStream(type + ".class")) {
            return in == null ? Optional.empty() : Optional.of(in.readAllBytes());
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read the class " + type, e);
        }
    }

    public static boolean isOfJdk(String type) {
        return type.startsWith("java/") || type.startsWith("javax/") || type.startsWith("com/sun/management/");
    }

    private static Declaration declarationOf(ClassModel type) {
        String owner = type.thisClass().asInternalName();
        List<String> supertypes = new ArrayList<>();
        type.superclass().ifPresent(parent -> supertypes.add(parent.asInternalName()));
        type.interfaces().forEach(implemented -> supertypes.add(implemented.asInternalName()));
        List<Member> members = new ArrayList<>();
        for (FieldModel field : type.fields()) {
            members.add(new Member(
                    owner,
                    field.fieldName().stringValue(),
                    field.fieldType().stringValue(),
                    field.flags().flagsMask(),
                    field.findAttribute(Attributes.constantValue())
                            .map(value -> value.constant().constantValue())));
        }
        for (MethodModel method : type.methods()) {
            members.add(new Member(
                    owner,
                    method.methodName().stringValue(),
                    method.methodType().stringValue(),
                    method.flags().flagsMask(),
                    Optional.empty()));
        }
        return new Declaration(owner, type.flags().flagsMask(), supertypes, members);
    }
}
