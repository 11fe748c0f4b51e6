package io.mqcontroller.mqctl.debug;

import io.mqcontroller.shared.config.Secrets;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.InflaterInputStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/** Holds the files of one directory of a support bundle, and the reasons for those that are missing. Its names are untrusted text. */
final class BundleFolder {
    private static final String MISSING = "missing.txt";
    private static final Pattern UNSAFE = Pattern.compile("[^\\w.\\[\\]-]|^[.-]");
    private static final int MAX_NAME_LENGTH = 100;
    private static final int DIGEST_LENGTH = 16;

    /** Twice what an agent sends. */
    private static final int MAX_INFLATED_BYTES = 1 << 20;

    private final String path;
    private final Map<String, Supplier<byte[]>> files = new LinkedHashMap<>();
    private final List<String> missing = new ArrayList<>();

    /** @param names of its parent directories and itself; none for the root */
    BundleFolder(String... names) {
        path = Stream.of(names).map(BundleFolder::safe).collect(Collectors.joining("/"));
    }

    /** Makes one element of a path that cannot leave its directory. Different names stay different. */
    private static String safe(String name) {
        String encoded = UNSAFE.matcher(name)
                .replaceAll(found ->
                        HexFormat.of().withPrefix("%").formatHex(found.group().getBytes(StandardCharsets.UTF_8)));
        return !encoded.isEmpty() && encoded.length() <= MAX_NAME_LENGTH
                ? encoded
                : encoded.substring(0, Math.min(encoded.length(), MAX_NAME_LENGTH)) + "~"
                        + Secrets.digest(name).substring(0, DIGEST_LENGTH);
    }

    String path() {
        return path;
    }

    BundleFolder add(String name, String text) {
        files.put(safe(name), () -> text.getBytes(StandardCharsets.UTF_8));
        return this;
    }

    /** The text stays compressed until it is written, so that the files of many brokers fit into the heap. */
    void addDeflated(String name, String heading, byte[] deflated) {
        files.put(safe(name), () -> (heading + inflate(deflated)).getBytes(StandardCharsets.UTF_8));
    }

    private static String inflate(byte[] deflated) {
        try (InputStream in = new InflaterInputStream(new ByteArrayInputStream(deflated))) {
            return new String(in.readNBytes(MAX_INFLATED_BYTES), StandardCharsets.UTF_8);
        } catch (IOException e) {
            return "the file has arrived corrupt: " + e.getMessage() + "\n";
        }
    }

    /** Notes what could not be collected, and why. */
    BundleFolder lacks(String why) {
        missing.add(why.replaceAll("\\p{Cc}", " "));
        return add(MISSING, String.join("\n", missing) + "\n");
    }

    List<String> missing() {
        return missing;
    }

    void writeTo(ZipOutputStream zip) throws IOException {
        for (Map.Entry<String, Supplier<byte[]>> file : files.entrySet()) {
            zip.putNextEntry(new ZipEntry(path.isEmpty() ? file.getKey() : path + "/" + file.getKey()));
            zip.write(file.getValue().get());
            zip.closeEntry();
        }
    }
}
