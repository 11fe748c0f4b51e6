package io.mqcontroller.wire;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Properties;
import picocli.CommandLine.IVersionProvider;

/** The version of this build. */
public final class Version implements IVersionProvider {
    /** Reads the version that the build wrote into the jar. */
    public static String current() {
        return read().getProperty("version");
    }

    /** The commit of this build; {@code unknown} if it was not built from a Git checkout. */
    public static String commit() {
        String commit = read().getProperty("commit", "");
        return commit.matches("[0-9a-f]+") ? commit : "unknown";
    }

    private static Properties read() {
        try (InputStream in = Version.class.getResourceAsStream("/version.properties")) {
            Properties properties = new Properties();
            properties.load(in);
            return properties;
        } catch (IOException e) {
            throw new UncheckedIOException("version.properties in the jar", e);
        }
    }

    @Override
    public String[] getVersion() {
        return new String[] {
            "mqcontroller " + current() + ", Java " + Runtime.version() + " (" + System.getProperty("java.vendor")
                    + "), commit " + commit()
        };
    }
}
