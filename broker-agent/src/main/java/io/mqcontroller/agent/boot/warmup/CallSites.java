package io.mqcontroller.agent.boot.warmup;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.lang.classfile.Attributes;
import java.lang.classfile.ClassBuilder;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeModel;
import java.lang.classfile.MethodBuilder;
import java.lang.classfile.MethodElement;
import java.lang.classfile.TypeKind;
import java.lang.classfile.constantpool.InvokeDynamicEntry;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDescs;
import java.lang.reflect.AccessFlag;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;
import org.jspecify.annotations.NullMarked;

/**
 * Rewrites the agent's jar during the build, so that {@link ClassWarmUp} can link its lambdas and pattern switches in advance.
 *
 * <p>The JVM generates a class for each of them, and only when its instruction first runs. So each such instruction moves into a method of
 * its own, and the method {@value #LINK_ALL} calls them all with zeros and nulls. That creates lambdas, but runs none.
 */
@NullMarked
public final class CallSites {
    static final String LINK_ALL = "link$all";

    private static final String SITE = "link$";
    private static final int FLAGS = ClassFile.ACC_PRIVATE | ClassFile.ACC_STATIC | ClassFile.ACC_SYNTHETIC;

    /** The instructions of a record's generated methods are left alone, because they run code. */
    private static final Set<ClassDesc> BOOTSTRAPS = Set.of(
            ClassDesc.of("java.lang.invoke.LambdaMetafactory"), ClassDesc.of("java.lang.runtime.SwitchBootstraps"));

    /** The stack maps are copied, because computing them would need RocketMQ's classes. */
    private static final ClassFile FILES = ClassFile.of(ClassFile.StackMapsOption.DROP_STACK_MAPS);

    private final ClassModel type;
    private final List<InvokeDynamicEntry> sites = new ArrayList<>();

    private CallSites(ClassModel type) {
        this.type = type;
    }

    /** @param arguments the jar, which is replaced */
    public static void main(String[] arguments) throws IOException {
        Path jar = Path.of(arguments[0]);
        ByteArrayOutputStream rewritten = new ByteArrayOutputStream();
        try (ZipFile in = new ZipFile(jar.toFile());
                ZipOutputStream out = new ZipOutputStream(rewritten)) {
            for (ZipEntry entry : Collections.list(in.entries())) {
                ZipEntry copy = new ZipEntry(entry.getName());
                copy.setTimeLocal(entry.getTimeLocal());
                out.putNextEntry(copy);
                try (InputStream content = in.getInputStream(entry)) {
                    byte[] bytes = content.readAllBytes();
                    out.write(ClassWarmUp.covers(entry.getName()) ? extract(bytes) : bytes);
                }
            }
        }
        Files.write(jar, rewritten.toByteArray());
    }

    /** Returns the rewritten class file, or the same one if it has no call site or has been rewritten. */
    static byte[] extract(byte[] classFile) {
        ClassModel type = FILES.parse(classFile);
        if (type.methods().stream().anyMatch(method -> method.methodName().equalsString(LINK_ALL))) {
            return classFile;
        }
        CallSites found = new CallSites(type);
        byte[] rewritten = FILES.transformClass(
                type,
                ClassTransform.transformingMethods(found::replaceSites)
                        .andThen(ClassTransform.endHandler(found::addMethods)));
        return found.sites.isEmpty() ? classFile : rewritten;
    }

    private void replaceSites(MethodBuilder method, MethodElement part) {
        if (!(part instanceof CodeModel body)) {
            method.with(part);
            return;
        }
        method.withCode(code -> {
            body.forEach(element -> {
                if (element instanceof InvokeDynamicInstruction site
                        && BOOTSTRAPS.contains(site.bootstrapMethod().owner())) {
                    sites.add(site.invokedynamic());
                    call(code, sites.size() - 1);
                } else {
                    code.with(element);
                }
            });
            body.findAttribute(Attributes.stackMapTable()).ifPresent(code::with);
        });
    }

    private void call(CodeBuilder code, int site) {
        code.invokestatic(
                type.thisClass().asSymbol(),
                SITE + site,
                sites.get(site).typeSymbol(),
                type.flags().has(AccessFlag.INTERFACE));
    }

    private void addMethods(ClassBuilder builder) {
        for (int i = 0; i < sites.size(); i++) {
            InvokeDynamicEntry site = sites.get(i);
            builder.withMethodBody(SITE + i, site.typeSymbol(), FLAGS, code -> {
                List<ClassDesc> parameters = site.typeSymbol().parameterList();
                for (int p = 0; p < parameters.size(); p++) {
                    code.loadLocal(TypeKind.from(parameters.get(p)), code.parameterSlot(p));
                }
                code.invokedynamic(site).return_(TypeKind.from(site.typeSymbol().returnType()));
            });
        }
        builder.withMethodBody(LINK_ALL, ConstantDescs.MTD_void, FLAGS, code -> {
            for (int i = 0; i < sites.size(); i++) {
                sites.get(i).typeSymbol().parameterList().forEach(parameter -> loadZero(code, parameter));
                call(code, i);
                code.pop();
            }
            code.return_();
        });
    }

    private static void loadZero(CodeBuilder code, ClassDesc type) {
        switch (TypeKind.from(type)) {
            case REFERENCE -> code.aconst_null();
            case LONG -> code.lconst_0();
            case DOUBLE -> code.dconst_0();
            case FLOAT -> code.fconst_0();
            default -> code.iconst_0();
        }
    }
}
