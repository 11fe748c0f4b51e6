package io.mqcontroller.it.operator;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Loads {@code mqctl} from the jars that its launcher uses, isolated from the libraries of the tests. */
@NullMarked
final class MqctlClassLoader extends URLClassLoader {
    private final Path lib;

    /** @param target the build directory of controller-server */
    MqctlClassLoader(Path target) throws IOException {
        super("mqctl", new URL[0], getPlatformClassLoader());
        lib = target.resolve("lib");
        add(target, "mqcontroller-server-*.jar");
        add(lib, "*.jar");
    }

    private void add(Path directory, String glob) throws IOException {
        try (DirectoryStream<Path> jars = Files.newDirectoryStream(directory, glob)) {
            for (Path jar : jars) {
                addURL(jar.toUri().toURL());
            }
        }
    }

    /** Replaces the launcher's {@code java.library.path}, without which RocksDB unpacks its library into the store. */
    @Override
    protected @Nullable String findLibrary(String name) {
        Path library = lib.resolve("native").resolve(System.mapLibraryName(name));
        return Files.exists(library) ? library.toString() : null;
    }

    /** Selects mqctl's logging without a system property, which would affect the whole JVM. */
    @Override
    public @Nullable URL findResource(String name) {
        return super.findResource(name.equals("logback.xml") ? "logback-mqctl.xml" : name);
    }
}
