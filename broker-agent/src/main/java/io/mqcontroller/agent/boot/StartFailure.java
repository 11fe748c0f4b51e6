package io.mqcontroller.agent.boot;

import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/** Ends a start that failed for a reason outside the configuration, with a message that needs no stack trace. */
final class StartFailure extends Exception {
    private static final long serialVersionUID = 1;

    /** The causes come from the kernel, the JVM and RocketMQ's logs, so only their text tells them apart. */
    private static final List<Remedy> REMEDIES = List.of(
            new Remedy(
                    "Address already in use",
                    "stop the process that has the port, or change listenPort or haListenPort; the broker also opens the port two below listenPort"),
            new Remedy("Cannot assign requested address", "set bindAddress to an address of this machine"),
            new Remedy(
                    "No space left|Disk quota exceeded",
                    "free space on the store's disk, but delete no file of the store"),
            new Remedy("Read-only file system|Input/output error", "check the disk, and mount it for writing"),
            new Remedy("Permission denied|AccessDenied", "give the broker's user the store's files and directories"),
            new Remedy("Too many open files", "raise the limit of open files, such as LimitNOFILE of the service"),
            new Remedy("Map failed", "raise vm.max_map_count, and the limit of virtual memory"),
            new Remedy("OutOfMemoryError", "give the broker more memory in JAVA_OPTS, and check its limit of threads"));

    private static final String LAST_RESORT =
            "run mqbroker -c FILE --check. If the start fails again and another replica is master,"
                    + " rebuild this one (runbook rebuild-replica)";

    private record Remedy(String cause, String advice) {}

    StartFailure(String message) {
        super(message);
    }

    /** Names the exception and its root cause, and adds a remedy. */
    static StartFailure of(String what, Throwable failure) {
        Throwable root = failure;
        Set<Throwable> seen = Collections.newSetFromMap(new IdentityHashMap<>());
        while (root.getCause() != null && seen.add(root)) {
            root = root.getCause();
        }
        String text = failure.toString();
        return of(what, text.contains(root.toString()) ? text : text + ": " + root);
    }

    static StartFailure of(String what, String cause) {
        String advice = REMEDIES.stream()
                .filter(remedy -> Pattern.compile(remedy.cause()).matcher(cause).find())
                .map(Remedy::advice)
                .findFirst()
                .orElse(LAST_RESORT);
        return new StartFailure(what + ": " + cause + "\n" + advice);
    }
}
