package io.mqcontroller.server.daemon;

import io.mqcontroller.shared.config.ConfigFile;
import io.mqcontroller.shared.config.Secrets;
import io.mqcontroller.shared.files.PrivateFiles;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.InvocationTargetException;
import java.net.MalformedURLException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.SortedMap;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;

/**
 * {@code mqnamesrv}: Apache's name server, as released, and in the same process a controller of ours when its configuration says
 * {@code enableControllerInNamesrv=true}. Without that it is a plain name server. Exit codes: those of Apache's name server; 1
 * when the controller can't start, 2 when its configuration is wrong.
 *
 * <p>Runs on the class path of RocketMQ's installation, so it uses only the JDK, and classes of {@code proto} that need no more than
 * the Commons IO of that installation.
 */
public final class NamesrvMain {
    /** System property with the class path of the controller; {@code DIR/*} stands for the jars of a folder. */
    public static final String CONTROLLER_PATH = "mqcontroller.path";

    private static final String CONTROLLER = "io.mqcontroller.server.daemon.EmbeddedController";
    private static final String SHORT_OPTION = "-c";
    private static final String LONG_OPTION = "--configFile";
    private static final String SWITCH = "enableControllerInNamesrv";
    private static final int FAILED = 1;
    private static final int WRONG_CONFIGURATION = 2;

    private NamesrvMain() {}

    public static void main(String[] args) throws Exception {
        Optional<String> file = configurationFile(args);
        if (file.isPresent() && !Files.isReadable(Path.of(file.get()))) {
            System.err.println("mqnamesrv: " + file.get() + " cannot be read: give a properties file with -c");
            System.exit(WRONG_CONFIGURATION);
        }
        PrivateFiles files = new PrivateFiles(line -> System.err.println("mqnamesrv: " + line));
        file.ifPresent(name -> Secrets.protect(Path.of(name), files));
        files.closeRocketMqLogs();
        try {
            if (file.isEmpty() || !wantsController(Path.of(file.get()))) {
                NamesrvCertificate.follow(NamesrvStart.start(args, false));
                return;
            }
        } catch (IllegalArgumentException e) {
            System.err.println("mqnamesrv: " + file.get() + ": " + e.getMessage());
            System.exit(WRONG_CONFIGURATION);
        }
        ClassLoader loader = controllerLoader(System.getProperty(CONTROLLER_PATH, ""));
        AtomicReference<Object> nameServer = new AtomicReference<>();
        Callable<AutoCloseable> controller = prepare(loader, file.get(), () -> routed(nameServer.get()));
        nameServer.set(NamesrvStart.start(args, true));
        NamesrvCertificate.follow(nameServer.get());
        try {
            AutoCloseable running = inside(loader, controller);
            Runtime.getRuntime().addShutdownHook(new Thread(() -> stop(running), "stop-controller"));
        } catch (Exception e) {
            System.err.println("mqnamesrv: the controller cannot start: " + e.getMessage());
            System.exit(FAILED);
        }
    }

    /**
     * Reads the name of the configuration file in all forms that RocketMQ takes: {@code -c FILE}, {@code -cFILE}, {@code
     * --configFile=FILE}, {@code --conf FILE}.
     */
    static Optional<String> configurationFile(String[] args) {
        for (int i = 0; i < args.length; i++) {
            String[] parts = args[i].split("=", 2);
            boolean isLong = parts[0].length() > 2 && LONG_OPTION.startsWith(parts[0]);
            if (isLong && parts.length == 2) {
                return Optional.of(parts[1]);
            }
            if (args[i].startsWith(SHORT_OPTION) && args[i].length() > SHORT_OPTION.length()) {
                return Optional.of(args[i].substring(SHORT_OPTION.length()));
            }
            if (isLong || args[i].equals(SHORT_OPTION)) {
                return i + 1 < args.length ? Optional.of(args[i + 1]) : Optional.empty();
            }
        }
        return Optional.empty();
    }

    /**
     * Whether the file switches the controller on.
     *
     * @throws IllegalArgumentException if the name server would not see all keys, so that it would run without some, or if
     *     the switch is neither on nor off
     */
    static boolean wantsController(Path file) {
        SortedMap<String, String> values;
        Properties asNameServer = new Properties();
        try (InputStream in = Files.newInputStream(file)) {
            values = ConfigFile.read(file).values();
            asNameServer.load(in);
        } catch (IOException unreadable) {
            // The name server itself says what is wrong with its file.
            return false;
        }
        for (String key : values.keySet()) {
            if (!asNameServer.containsKey(key)) {
                throw new IllegalArgumentException("RocketMQ's name server does not see the key " + key
                        + "; save the file as UTF-8 without a byte-order mark");
            }
        }
        return values.entrySet().stream()
                .filter(entry -> entry.getKey().equalsIgnoreCase(SWITCH))
                .anyMatch(entry -> isOn(entry.getValue()));
    }

    private static boolean isOn(String value) {
        if (value.isEmpty() || value.equalsIgnoreCase("true") || value.equalsIgnoreCase("false")) {
            return Boolean.parseBoolean(value);
        }
        throw new IllegalArgumentException(SWITCH + " is \"" + value
                + "\"; expected true (run a controller in the name server's process) or false");
    }

    static ClassLoader controllerLoader(String path) throws MalformedURLException {
        List<URL> urls = new ArrayList<>();
        for (String entry : path.split(File.pathSeparator)) {
            if (entry.endsWith("/*")) {
                File[] jars = new File(entry.substring(0, entry.length() - 2))
                        .listFiles((folder, name) -> name.endsWith(".jar"));
                for (File jar : jars == null ? new File[0] : jars) {
                    urls.add(jar.toURI().toURL());
                }
            } else if (!entry.isEmpty()) {
                urls.add(new File(entry).toURI().toURL());
            }
        }
        return new URLClassLoader("mqcontroller", urls.toArray(new URL[0]), ClassLoader.getPlatformClassLoader());
    }

    @SuppressWarnings("unchecked")
    private static Callable<AutoCloseable> prepare(ClassLoader loader, String file, Supplier<Set<String>> routed)
            throws Exception {
        try {
            return inside(loader, () -> (Callable<AutoCloseable>) loader.loadClass(CONTROLLER)
                    .getMethod("prepare", String.class, Supplier.class)
                    .invoke(null, file, routed));
        } catch (InvocationTargetException e) {
            System.err.println("mqnamesrv: " + e.getCause().getMessage());
            System.exit(WRONG_CONFIGURATION);
            throw e;
        }
    }

    /** Runs an action with the controller's class loader as that of the thread, for threads and loggers that it makes. */
    private static <T> T inside(ClassLoader loader, Callable<T> work) throws Exception {
        Thread thread = Thread.currentThread();
        ClassLoader before = thread.getContextClassLoader();
        thread.setContextClassLoader(loader);
        try {
            return work.call();
        } finally {
            thread.setContextClassLoader(before);
        }
    }

    /** The broker names for which the name server knows a master, which has the id 0 there. */
    private static Set<String> routed(Object nameServer) {
        try {
            Object clusters = get(get(nameServer, "getRouteInfoManager"), "getAllClusterInfo");
            Set<String> names = new HashSet<>();
            for (Map.Entry<?, ?> group : ((Map<?, ?>) get(clusters, "getBrokerAddrTable")).entrySet()) {
                if (((Map<?, ?>) get(group.getValue(), "getBrokerAddrs")).containsKey(0L)) {
                    names.add(group.getKey().toString());
                }
            }
            return names;
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("the routes of this release's name server cannot be read", e);
        }
    }

    private static Object get(Object from, String getter) throws ReflectiveOperationException {
        return from.getClass().getMethod(getter).invoke(from);
    }

    private static void stop(AutoCloseable controller) {
        try {
            controller.close();
        } catch (Exception e) {
            System.err.println("mqnamesrv: the controller did not stop gracefully: " + e);
        }
    }
}
