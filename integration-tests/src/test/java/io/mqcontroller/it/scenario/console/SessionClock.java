package io.mqcontroller.it.scenario.console;

import io.mqcontroller.it.fixtures.JavaAgent;
import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDescs;
import java.lang.constant.MethodTypeDesc;
import java.lang.instrument.ClassFileTransformer;
import java.lang.instrument.Instrumentation;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.ProtectionDomain;
import java.time.Duration;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Advances the clock by which a controller's process expires the console's sessions, and no other. It is a Java agent, because a JVM's
 * timers stop under a faked monotonic clock.
 */
@NullMarked
public final class SessionClock {
    private final String jvmOption;
    private final Path offsetFile;
    private Duration offset = Duration.ZERO;

    SessionClock(Path folder) throws IOException {
        offsetFile = folder.resolve("session-clock");
        advance(Duration.ZERO);
        jvmOption = JavaAgent.jvmOption(Agent.class, folder, offsetFile);
    }

    String jvmOption() {
        return jvmOption;
    }

    void advance(Duration time) throws IOException {
        offset = offset.plus(time);
        Path next = Files.writeString(offsetFile.resolveSibling("session-clock.next"), Long.toString(offset.toNanos()));
        Files.move(next, offsetFile, StandardCopyOption.ATOMIC_MOVE);
    }

    /** Adds the offset in the file to each reading of the sessions' clock. Runs in the controller. */
    public static final class Agent implements ClassFileTransformer {
        private static final String OFFSET_FILE = "it.sessionClock";

        private Agent() {}

        public static void premain(String file, Instrumentation instrumentation) {
            System.setProperty(OFFSET_FILE, file);
            instrumentation.addTransformer(new Agent());
        }

        public static long advanced(long nanos) throws IOException {
            return nanos + Long.parseLong(Files.readString(Path.of(System.getProperty(OFFSET_FILE))));
        }

        @Override
        public byte @Nullable [] transform(
                ClassLoader loader, String name, Class<?> redefined, ProtectionDomain domain, byte[] bytes) {
            if (!"io/mqcontroller/server/console/SignInSessions".equals(name)) {
                return null;
            }
            ClassFile files = ClassFile.of();
            return files.transformClass(files.parse(bytes), ClassTransform.transformingMethodBodies((code, element) -> {
                code.with(element);
                if (element instanceof InvokeInstruction call && call.name().equalsString("getAsLong")) {
                    code.invokestatic(
                            ClassDesc.of(Agent.class.getName()),
                            "advanced",
                            MethodTypeDesc.of(ConstantDescs.CD_long, ConstantDescs.CD_long));
                }
            }));
        }
    }
}
