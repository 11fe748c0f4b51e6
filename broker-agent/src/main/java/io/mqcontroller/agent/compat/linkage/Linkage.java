package io.mqcontroller.agent.compat.linkage;

import io.mqcontroller.agent.compat.linkage.ClassFiles.Declaration;
import io.mqcontroller.agent.compat.linkage.References.Use;
import java.lang.classfile.ClassFile;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * Links a body of code against its libraries in advance. The JVM links a reference only when the code first runs, and never
 * reports an override whose method has gone from the superclass.
 */
public final class Linkage {
    private final ClassFiles files;
    private final Predicate<String> isLibrary;
    private final Set<Overridden> declared;
    private final SortedSet<Problem> problems =
            new TreeSet<>(Comparator.comparing(Problem::text).thenComparing(Problem::user));
    private final Set<Member> libraryMembers = new HashSet<>();
    private final Set<Overridden> seen = new HashSet<>();

    /** The class of the code that is being checked. */
    private String user = "";

    /** @param user the class of the code that would fail, or silently never be called */
    public record Problem(String user, String text) {}

    /** Declares that the methods with this name, in each subtype of this library type, are meant to override. */
    public record Overridden(String type, String method) {}

    private Linkage(ClassFiles files, Predicate<String> isLibrary, Set<Overridden> declared) {
        this.files = files;
        this.isLibrary = isLibrary;
        this.declared = declared;
    }

    /**
     * Links all classes of the code.
     *
     * @param root the class from which the code is reached
     * @param isChecked which classes belong to the code
     * @param isLibrary which classes outside the JDK may differ from those that the code was compiled against
     * @param overrides all of them: a method that overrides without being declared here is a problem too
     */
    public static Linkage of(
            ClassFiles files,
            String root,
            Predicate<String> isChecked,
            Predicate<String> isLibrary,
            Set<Overridden> overrides) {
        Linkage linkage = new Linkage(files, isLibrary, overrides);
        Set<String> reached = new HashSet<>(Set.of(root));
        Deque<String> open = new ArrayDeque<>(reached);
        while (!open.isEmpty()) {
            String type = open.pop();
            linkage.user = type;
            References references = References.of(files.model(type).orElseThrow());
            for (String used : references.types()) {
                if (isLibrary.test(used)) {
                    linkage.checkType(used);
                } else if (isChecked.test(used) && reached.add(used)) {
                    open.add(used);
                }
            }
            for (Use use : references.uses()) {
                if (isLibrary.test(use.owner()) || (isChecked.test(use.owner()) && linkage.isSubtype(use.owner()))) {
                    linkage.checkUse(use);
                }
            }
            if (linkage.isSubtype(type)) {
                linkage.checkSubtype(files.hierarchy(type));
            }
        }
        linkage.user = root;
        linkage.checkAllOverridesWereSeen();
        return linkage;
    }

    public List<Problem> problems() {
        return List.copyOf(problems);
    }

    /** The members of libraries that the code uses or overrides. */
    public Set<Member> libraryMembers() {
        return Set.copyOf(libraryMembers);
    }

    private void report(String text) {
        problems.add(new Problem(user, text));
    }

    private boolean isSubtype(String type) {
        for (Declaration above : files.hierarchy(type)) {
            if (isLibrary.test(above.name())) {
                return true;
            }
        }
        return false;
    }

    private void checkType(String type) {
        Optional<Declaration> found = files.declaration(type);
        if (found.isEmpty()) {
            report("class " + type.replace('/', '.') + " is missing");
        } else if (!found.get().has(ClassFile.ACC_PUBLIC)) {
            report("class " + type.replace('/', '.') + " is not public");
        }
    }

    private void checkUse(Use use) {
        Optional<Declaration> owner = files.declaration(use.owner());
        if (owner.isEmpty()) {
            return; // The class is reported, not each of its members.
        }
        Optional<Member> found = files.resolve(use.owner(), use.name(), use.descriptor());
        found.filter(member -> isLibrary.test(member.owner())).ifPresent(libraryMembers::add);
        if (found.isEmpty()) {
            report(use, "is missing");
        } else if (found.get().isStatic() != use.isStatic()) {
            report(use, use.isStatic() ? "is not static" : "is static");
        } else if (isLibrary.test(found.get().owner()) && !isAccessible(found.get())) {
            report(use, "is not accessible");
        } else if (found.get().isMethod() && owner.get().has(ClassFile.ACC_INTERFACE) != use.onInterface()) {
            report(use, use.onInterface() ? "is not in an interface" : "is in an interface");
        }
    }

    private void report(Use use, String problem) {
        report(Member.describe(use.owner(), use.name(), use.descriptor()) + " " + problem);
    }

    private boolean isAccessible(Member member) {
        return member.has(ClassFile.ACC_PUBLIC)
                || (member.has(ClassFile.ACC_PROTECTED)
                        && files.hierarchy(user).stream()
                                .anyMatch(above -> above.name().equals(member.owner())));
    }

    private void checkSubtype(List<Declaration> hierarchy) {
        Declaration own = hierarchy.get(0);
        List<Declaration> libraries =
                hierarchy.stream().filter(above -> isLibrary.test(above.name())).toList();
        for (Member method : own.members()) {
            if (method.isMethod() && !method.name().startsWith("<") && !method.has(ClassFile.ACC_PRIVATE)) {
                checkOverride(method, libraries);
            }
        }
        for (Declaration library : libraries) {
            if (library.has(ClassFile.ACC_FINAL)) {
                report("class " + Member.simpleName(library.name()) + " is final");
            }
            for (Member method : library.members()) {
                if (method.has(ClassFile.ACC_ABSTRACT)
                        && !own.has(ClassFile.ACC_ABSTRACT)
                        && !isImplemented(method, hierarchy)) {
                    report(method + " is abstract, and " + Member.simpleName(own.name()) + " lacks it");
                }
            }
        }
    }

    private void checkOverride(Member method, List<Declaration> libraries) {
        Optional<Overridden> meant = Optional.empty();
        Optional<Member> actual = Optional.empty();
        for (Declaration library : libraries) {
            Overridden override = new Overridden(library.name(), method.name());
            if (declared.contains(override)) {
                seen.add(override);
                meant = Optional.of(override);
            }
            if (actual.isEmpty()) {
                actual = library.member(method.name(), method.descriptor()).filter(Member::isInherited);
            }
        }
        actual.ifPresent(libraryMembers::add);
        if (meant.isPresent() && actual.isEmpty()) {
            report(Member.describe(meant.get().type(), method.name(), method.descriptor())
                    + " is missing, so its override in " + Member.simpleName(method.owner())
                    + " would never be called");
        } else if (meant.isEmpty() && actual.isPresent()) {
            report(actual.get() + " would be overridden by accident in " + Member.simpleName(method.owner()));
        } else if (actual.isPresent() && actual.get().has(ClassFile.ACC_FINAL)) {
            report(actual.get() + " is final");
        }
    }

    private static boolean isImplemented(Member method, List<Declaration> hierarchy) {
        return hierarchy.stream()
                .flatMap(type -> type.member(method.name(), method.descriptor()).stream())
                .anyMatch(member -> !member.has(ClassFile.ACC_ABSTRACT));
    }

    /** A subtype no longer inherits from the library type, or the declaration is stale. */
    private void checkAllOverridesWereSeen() {
        for (Overridden override : declared) {
            if (!seen.contains(override) && files.declaration(override.type()).isPresent()) {
                report("method " + Member.simpleName(override.type()) + "." + override.method() + " is not overridden");
            }
        }
    }
}
