package io.mqcontroller.agent.linkage;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.reflect.Method;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.FieldVisitor;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/** Reads the declarations of the classes that a class loader would load, and looks members up as the JVM does. */
public final class ClassFiles {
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
        return declarations.computeIfAbsent(
                type, name -> isOfJdk(name) ? reflect(name) : bytes(name).map(ClassFiles::parse));
    }

    Optional<byte[]> bytes(String type) {
        try (InputStream in = loader.getResourceAsStream(type + ".class")) {
            return in == null ? Optional.empty() : Optional.of(in.readAllBytes());
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read the class " + type, e);
        }
    }

    public static boolean isOfJdk(String type) {
        return type.startsWith("java/") || type.startsWith("javax/") || type.startsWith("com/sun/management/");
    }

    private static Declaration parse(byte[] bytes) {
        ClassReader reader = new ClassReader(bytes);
        String owner = reader.getClassName();
        List<Member> members = new ArrayList<>();
        reader.accept(
                new ClassVisitor(Opcodes.ASM9) {
                    @Override
                    public FieldVisitor visitField(int access, String name, String type, String generic, Object value) {
                        members.add(new Member(owner, name, type, access, Optional.ofNullable(value)));
                        return null;
                    }

                    @Override
                    public MethodVisitor visitMethod(
                            int access, String name, String type, String generic, String[] thrown) {
                        members.add(new Member(owner, name, type, access, Optional.empty()));
                        return null;
                    }
                },
                ClassReader.SKIP_CODE | ClassReader.SKIP_DEBUG);
        List<String> supertypes = new ArrayList<>(List.of(reader.getSuperName()));
        supertypes.addAll(List.of(reader.getInterfaces()));
        return new Declaration(owner, reader.getAccess(), supertypes, members);
    }

    /** The class files of a newer JDK may have a format that the parser does not know. Only methods are ever inherited from them. */
    private static Optional<Declaration> reflect(String name) {
        Class<?> type;
        try {
            type = Class.forName(name.replace('/', '.'), false, ClassLoader.getPlatformClassLoader());
        } catch (ClassNotFoundException missing) {
            return Optional.empty();
        }
        List<String> supertypes = new ArrayList<>();
        if (type.getSuperclass() != null) {
            supertypes.add(Type.getInternalName(type.getSuperclass()));
        }
        for (Class<?> implemented : type.getInterfaces()) {
            supertypes.add(Type.getInternalName(implemented));
        }
        List<Member> members = new ArrayList<>();
        for (Method method : type.getDeclaredMethods()) {
            members.add(new Member(
                    name, method.getName(), Type.getMethodDescriptor(method), method.getModifiers(), Optional.empty()));
        }
        return Optional.of(new Declaration(name, type.getModifiers(), supertypes, members));
    }
}
