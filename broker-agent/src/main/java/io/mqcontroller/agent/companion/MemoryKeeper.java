package io.mqcontroller.agent.companion;

import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemoryLayout;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * Keeps the broker's memory for a moment after its exit, so that its sockets and the companion's pipe close immediately. Linux closes the
 * descriptors of a process only after it has freed the memory, which takes longer with each GiB of heap or of mapped store.
 *
 * <p>The keeper is a process that shares the broker's address space, but not its descriptors. The kernel frees the memory when the last of
 * the two exits. QEMU's {@code async-teardown} works in the same way.
 *
 * <p>Such a process cannot run Java. It runs a fixed list of system calls instead, each in a context of the C library that names the next
 * one as its successor. It has its own stack and thread-local storage, and blocks all signals, so it writes to nothing of the JVM.
 */
@NullMarked
final class MemoryKeeper implements AutoCloseable {
    /** The process has the broker's command line, so {@code bin/mqshutdown} tells them apart by this name. */
    static final String NAME = "mqbroker-memory";

    /** Freeing the memory takes a core, which the failover needs first. */
    private static final long KEEP_NANOS = 500_000_000;

    // The numbers and layouts of Linux on x86-64.
    private static final long READ = 0;
    private static final long CLOSE = 3;
    private static final long NANOSLEEP = 35;
    private static final long EXIT = 60;
    private static final long WAIT4 = 61;
    private static final long KILL = 62;
    private static final long PRCTL = 157;
    private static final long PIPE2 = 293;
    private static final long CLOSE_RANGE = 436;

    private static final long CLONE_VM = 0x100;
    private static final long CLONE_SETTLS = 0x8_0000;
    private static final long O_CLOEXEC = 0x8_0000;
    private static final long PR_SET_NAME = 15;
    private static final long SIGKILL = 9;
    private static final long WAIT_FOR_CLONES = 0x4000_0000;
    private static final long LAST_DESCRIPTOR = 0xFFFF_FFFFL;

    private static final long CONTEXT_BYTES = 2_048;
    private static final long SUCCESSOR_AT = 8;
    private static final long STACK_AT = 16;
    private static final long STACK_SIZE_AT = 32;
    private static final long BLOCKED_SIGNALS_AT = 296;

    /** Has room for the frame of a signal that arrives before the first context blocks it. */
    private static final long STACK_BYTES = 32 << 10;

    /** The C library finds {@code errno} below the thread pointer, and its control block above. */
    private static final long THREAD_STORAGE_BYTES = 64 << 10;

    private static final int ALIGNMENT = 64;

    private int pid;
    private int lifeline;
    private boolean closed;

    /** @throws IOException if this system does not allow it; the broker then frees its memory itself */
    synchronized void start() throws IOException {
        if (closed) {
            return;
        }
        if (!isSupported()) {
            throw new IOException("it needs Linux 5.9 or newer on x86-64, with glibc");
        }
        MemorySegment pipe = allocate(2 * Integer.BYTES);
        if (LibC.call("syscall", PIPE2, pipe.address(), O_CLOEXEC) != 0) {
            throw new IOException("no descriptors are left");
        }
        int readEnd = pipe.getAtIndex(JAVA_INT, 0);
        lifeline = pipe.getAtIndex(JAVA_INT, 1);
        pid = Math.max(0, spawn(program(readEnd)));
        LibC.call("syscall", CLOSE, readEnd);
        if (pid == 0) {
            LibC.call("syscall", CLOSE, lifeline);
            throw new IOException("the system has refused another process");
        }
    }

    /** A keeper that could not close its copies of the descriptors would keep the broker's sockets open. */
    static boolean isSupported() {
        return System.getProperty("os.name").equals("Linux")
                && System.getProperty("os.arch").equals("amd64")
                && Linker.nativeLinker()
                        .defaultLookup()
                        .find("gnu_get_libc_version")
                        .isPresent()
                && LibC.call("syscall", CLOSE_RANGE, LAST_DESCRIPTOR, LAST_DESCRIPTOR, 0) == 0;
    }

    /** The read ends when the broker's last thread has closed its descriptors, which it does after it has let go of the memory. */
    private static List<SystemCall> program(int readEnd) {
        MemorySegment delay = allocate(2 * Long.BYTES);
        delay.setAtIndex(JAVA_LONG, 1, KEEP_NANOS);
        return List.of(
                new SystemCall(CLOSE_RANGE, 0, readEnd - 1, 0),
                new SystemCall(CLOSE_RANGE, readEnd + 1, LAST_DESCRIPTOR, 0),
                new SystemCall(
                        PRCTL, PR_SET_NAME, Arena.global().allocateFrom(NAME).address(), 0),
                new SystemCall(READ, readEnd, allocate(1).address(), 1),
                new SystemCall(NANOSLEEP, delay.address(), 0, 0),
                // After a context without a successor, the C library would run the JVM's exit handlers.
                new SystemCall(EXIT, 0, 0, 0));
    }

    private record SystemCall(long number, long first, long second, long third) {}

    /** Returns the id of the process, or a negative number. */
    private static int spawn(List<SystemCall> program) {
        long next = 0;
        for (SystemCall step : program.reversed()) {
            MemorySegment context = allocate(CONTEXT_BYTES);
            LibC.call("getcontext", context.address());
            context.set(JAVA_LONG, SUCCESSOR_AT, next);
            context.set(JAVA_LONG, STACK_AT, allocate(STACK_BYTES).address());
            context.set(JAVA_LONG, STACK_SIZE_AT, STACK_BYTES);
            context.set(JAVA_LONG, BLOCKED_SIGNALS_AT, -1);
            next = context.address();
            LibC.call(
                    "makecontext",
                    next,
                    LibC.addressOf("syscall"),
                    4,
                    step.number(),
                    step.first(),
                    step.second(),
                    step.third());
        }
        long stackTop = allocate(STACK_BYTES).address() + STACK_BYTES;
        long threadPointer = allocate(THREAD_STORAGE_BYTES).address() + THREAD_STORAGE_BYTES / 2;
        return LibC.call(
                "clone", LibC.addressOf("setcontext"), stackTop, CLONE_VM | CLONE_SETTLS, next, 0, threadPointer);
    }

    /** The memory is zeroed, and never freed, because the keeper uses it after the JVM's end. */
    private static MemorySegment allocate(long bytes) {
        return Arena.global().allocate(bytes, ALIGNMENT);
    }

    /** 0 if no keeper runs. */
    synchronized int pid() {
        return pid;
    }

    /** Ends the keeper, so that a broker that stops gracefully leaves no process behind. */
    @Override
    public synchronized void close() {
        closed = true;
        if (pid != 0) {
            // The id belongs to no other process before this wait.
            LibC.call("syscall", KILL, pid, SIGKILL);
            LibC.call("syscall", WAIT4, pid, 0, WAIT_FOR_CLONES, 0);
            LibC.call("syscall", CLOSE, lifeline);
            pid = 0;
        }
    }

    /** Calls functions of the C library through one handle, because linking each signature would prolong the broker's start. */
    private static final class LibC {
        /** A function ignores the arguments that it does not declare. */
        private static final int ARGUMENTS = 7;

        @SuppressWarnings("restricted")
        private static final MethodHandle FUNCTION = Linker.nativeLinker()
                .downcallHandle(
                        FunctionDescriptor.of(
                                JAVA_INT,
                                Collections.nCopies(ARGUMENTS, JAVA_LONG).toArray(new MemoryLayout[0])),
                        Linker.Option.firstVariadicArg(1));

        static long addressOf(String function) {
            return Linker.nativeLinker().defaultLookup().findOrThrow(function).address();
        }

        static int call(String function, long... arguments) {
            MemorySegment address = MemorySegment.ofAddress(addressOf(function));
            long[] all = Arrays.copyOf(arguments, ARGUMENTS);
            try {
                return (int) FUNCTION.invokeExact(address, all[0], all[1], all[2], all[3], all[4], all[5], all[6]);
            } catch (Throwable e) {
                throw new IllegalStateException("cannot call " + function, e);
            }
        }
    }
}
