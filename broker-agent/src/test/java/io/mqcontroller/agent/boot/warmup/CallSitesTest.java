package io.mqcontroller.agent.boot.warmup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.InputStream;
import java.lang.classfile.ClassFile;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

@NullMarked
class CallSitesTest {
    private static final String SAMPLE = Sample.class.getName();

    /** Defines a rewritten copy of the sample. */
    private static final class CopyLoader extends ClassLoader {
        Class<?> define(byte[] classFile) {
            return defineClass(SAMPLE, classFile, 0, classFile.length);
        }
    }

    public interface Sample {
        static List<String> run(long number, double share, Object value) {
            List<String> calls = new ArrayList<>();
            Consumer<String> log = calls::add;
            for (int i = 0; i < 2; i++) {
                int round = i;
                Supplier<String> text = () -> round + " " + number + " " + share + " " + value;
                log.accept(text.get());
            }
            log.accept(
                    switch (value) {
                        case String word when word.isEmpty() -> "empty";
                        case String _ -> "word";
                        default -> "other";
                    });
            return calls;
        }
    }

    @Test
    void aLinkedClassHasTheSameResults() throws Exception {
        Class<?> copy = new CopyLoader().define(CallSites.extract(sampleFile()));

        // A lambda that ran now would fail on its null arguments.
        assertTrue(ClassWarmUp.link(SAMPLE, copy.getClassLoader()));

        assertEquals(
                Sample.run(7, 0.5, "x"),
                copy.getMethod("run", long.class, double.class, Object.class).invoke(null, 7L, 0.5, "x"));
    }

    @Test
    void everyCallSiteLeavesItsMethod() throws IOException {
        byte[] rewritten = CallSites.extract(sampleFile());

        List<String> methodsWithSites = ClassFile.of().parse(rewritten).methods().stream()
                .filter(method -> method.code()
                        .orElseThrow()
                        .elementStream()
                        .anyMatch(InvokeDynamicInstruction.class::isInstance))
                .map(method -> method.methodName().stringValue())
                .toList();
        assertEquals(List.of("link$0", "link$1", "link$2"), methodsWithSites);
        assertSame(rewritten, CallSites.extract(rewritten), "a second build changes nothing");
    }

    @Test
    void aClassWithoutCallSitesOrAMissingOneIsSkipped() {
        assertFalse(ClassWarmUp.link(CallSitesTest.class.getName(), CallSitesTest.class.getClassLoader()));
        assertFalse(ClassWarmUp.link(SAMPLE + "Missing", CallSitesTest.class.getClassLoader()));
    }

    @Test
    void onlyTheClassesOfRolesAndRequestsAreCovered() {
        assertTrue(ClassWarmUp.covers("io/mqcontroller/agent/role/StoreRoleSwitch$Broker.class"));
        assertFalse(ClassWarmUp.covers("io/mqcontroller/agent/role/package-info.class"));
        assertFalse(ClassWarmUp.covers("io/mqcontroller/agent/companion/CompanionMain.class"));
    }

    private static byte[] sampleFile() throws IOException {
        try (InputStream in = CallSitesTest.class.getResourceAsStream("CallSitesTest$Sample.class")) {
            return Objects.requireNonNull(in).readAllBytes();
        }
    }
}
