package io.mqcontroller.raft.compatibility;

import java.io.File;
import java.io.IOException;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.lang.reflect.TypeVariable;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Describes the public Java types of a package and its subpackages as facts for {@link GoldenFiles}. */
public final class PublicTypes {
    private static final Set<String> OBJECT_METHODS = Set.of("equals", "hashCode", "toString");

    private PublicTypes() {}

    /** @param anchor any class of the module's main code, which must be in a directory */
    public static List<String> facts(Class<?> anchor, String packageName)
            throws IOException, ReflectiveOperationException, URISyntaxException {
        Path root = Path.of(
                anchor.getProtectionDomain().getCodeSource().getLocation().toURI());
        List<String> facts = new ArrayList<>();
        try (Stream<Path> files = Files.walk(root.resolve(packageName.replace('.', '/')))) {
            for (Path file :
                    files.filter(path -> path.toString().endsWith(".class")).toList()) {
                String name =
                        root.relativize(file).toString().replace(".class", "").replace(File.separatorChar, '.');
                Class<?> type = Class.forName(name, false, anchor.getClassLoader());
                if (isAccessible(type)) {
                    describe(type).forEach(fact -> facts.add(shortened(name + ": " + fact)));
                }
            }
        }
        return facts;
    }

    private static String shortened(String fact) {
        return fact.replace("io.mqcontroller.", "").replace("java.lang.", "");
    }

    private static boolean isAccessible(Class<?> type) {
        Class<?> outer = type.getEnclosingClass();
        return isExported(type.getModifiers()) && (outer == null || isAccessible(outer));
    }

    private static boolean isExported(int modifiers) {
        return Modifier.isPublic(modifiers) || Modifier.isProtected(modifiers);
    }

    private static List<String> describe(Class<?> type) throws IllegalAccessException {
        List<String> facts = new ArrayList<>(declaration(type));
        for (Field field : type.getDeclaredFields()) {
            if (isExported(field.getModifiers())) {
                facts.add(describe(field));
            }
        }
        Stream.of(type.getDeclaredConstructors())
                .filter(constructor -> isExported(constructor.getModifiers()))
                .forEach(constructor -> facts.add(access(constructor.getModifiers()) + signature("new", constructor)));
        methods(type)
                .filter(method -> isExported(method.getModifiers()) && !OBJECT_METHODS.contains(method.getName()))
                .filter(method -> method.getDeclaringClass().getName().startsWith("io.mqcontroller."))
                .forEach(method -> facts.add(access(method.getModifiers()) + signature(method.getName(), method)
                        + " returns " + method.getGenericReturnType().getTypeName()));
        if (Modifier.isAbstract(type.getModifiers()) && !type.isEnum()) {
            // One fact, because a new abstract method breaks every existing implementation.
            facts.add("abstract methods "
                    + methods(type)
                            .filter(method -> Modifier.isAbstract(method.getModifiers()))
                            .map(method -> method.getName() + list(method.getGenericParameterTypes(), "(", ")"))
                            .sorted()
                            .distinct()
                            .toList());
        }
        return facts;
    }

    private static List<String> declaration(Class<?> type) {
        List<String> facts = new ArrayList<>();
        facts.add(access(type.getModifiers()) + kind(type) + typeParameters(type.getTypeParameters()));
        if (!type.isEnum() && !type.isSealed() && !Modifier.isFinal(type.getModifiers())) {
            facts.add("can be extended");
        }
        Stream.concat(Stream.ofNullable(type.getGenericSuperclass()), Stream.of(type.getGenericInterfaces()))
                .filter(supertype -> supertype != Object.class && supertype != Record.class)
                .forEach(supertype -> facts.add("is a " + supertype.getTypeName()));
        // A constructor's signature does not show that two components of one type were swapped.
        RecordComponent[] components = type.isRecord() ? type.getRecordComponents() : new RecordComponent[0];
        for (int i = 0; i < components.length; i++) {
            facts.add("component " + i + " is " + components[i].getName());
        }
        return facts;
    }

    private static String kind(Class<?> type) {
        if (type.isInterface()) {
            return "interface";
        } else if (type.isEnum()) {
            return "enum";
        } else if (type.isRecord()) {
            return "record";
        }
        return Modifier.isAbstract(type.getModifiers()) ? "abstract class" : "class";
    }

    private static String describe(Field field) throws IllegalAccessException {
        int modifiers = field.getModifiers();
        boolean constant = Modifier.isPublic(modifiers)
                && Modifier.isStatic(modifiers)
                && Modifier.isFinal(modifiers)
                && (field.getType().isPrimitive() || field.getType() == String.class);
        String value = constant ? String.valueOf(field.get(null)) : "";
        // A constant of several words is a message for people, which may change.
        return Modifier.toString(modifiers) + " " + field.getGenericType().getTypeName() + " " + field.getName()
                + (constant && !value.contains(" ") ? " = " + value : "");
    }

    /** Includes inherited methods, so that a method may move to a supertype. */
    private static Stream<Method> methods(Class<?> type) {
        return Stream.concat(Stream.of(type.getMethods()), Stream.of(type.getDeclaredMethods()))
                .filter(method -> !method.isSynthetic());
    }

    private static String access(int modifiers) {
        return Modifier.toString(modifiers & (Modifier.PUBLIC | Modifier.PROTECTED | Modifier.STATIC)) + " ";
    }

    private static String signature(String name, Executable executable) {
        Type[] thrown = executable.getGenericExceptionTypes();
        return name
                + typeParameters(executable.getTypeParameters())
                + list(executable.getGenericParameterTypes(), "(", executable.isVarArgs() ? "...)" : ")")
                + (thrown.length == 0 ? "" : list(thrown, " throws ", ""));
    }

    private static String typeParameters(TypeVariable<?>[] variables) {
        return variables.length == 0
                ? ""
                : Stream.of(variables)
                        .map(variable -> variable.getName() + list(variable.getBounds(), " extends ", ""))
                        .collect(Collectors.joining(", ", "<", ">"));
    }

    private static String list(Type[] types, String prefix, String suffix) {
        return Stream.of(types).map(Type::getTypeName).collect(Collectors.joining(", ", prefix, suffix));
    }
}
