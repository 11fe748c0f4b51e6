package io.mqcontroller.wire.tls;

import io.mqcontroller.proto.config.BrokerConf;
import io.mqcontroller.proto.config.CertificateNames;
import io.mqcontroller.proto.config.GroupLimit;
import io.mqcontroller.proto.config.RoleUri;
import java.io.IOException;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Writes the certificates of a cluster: the CA, and for each holder a complete directory that is copied to its machine. */
public final class CertificateFolder {
    public static final String SETTINGS = "tls.properties";
    public static final String CERTIFICATE = "cert.pem";
    public static final String KEY = "key.pem";
    public static final String ISSUERS = "ca.pem";

    private static final int ISSUER_DAYS = 3_650;

    private final Path folder;
    private final Path installed;
    private final String cluster;
    private final int days;
    /** By the name of the directory. */
    private final Map<String, Holder> holders = new LinkedHashMap<>();

    private CertifiedKey issuer;

    /** @param host under which the holder is reached; empty: none in particular */
    private record Holder(RoleUri role, Optional<String> host) {}

    public CertificateFolder(Path folder, String cluster, int days) {
        this(folder, folder, cluster, days);
    }

    /** @param installed where the holders' directories will be on their machines */
    public CertificateFolder(Path folder, Path installed, String cluster, int days) {
        this.folder = folder;
        this.installed = installed.toAbsolutePath().normalize();
        this.cluster = cluster;
        this.days = days;
    }

    /** Makes the CA, whose key is needed for each renewal. */
    public void makeIssuer() throws IOException {
        Path place = folder.resolve("ca");
        if (Files.exists(place)) {
            throw new IOException(
                    place + " already exists; \"mqctl cert renew\" creates new certificates with that CA");
        }
        issuer = new CertificateTemplate("issuer of " + cluster, List.of(), ISSUER_DAYS, true).issue(Optional.empty());
        save(place, issuer);
    }

    public void readIssuer() throws IOException {
        Path place = folder.resolve("ca");
        issuer = CertifiedKey.read(place.resolve(CERTIFICATE), place.resolve(KEY), Optional.empty());
    }

    /**
     * Adds a holder, and returns the name of its directory.
     *
     * @throws IOException if the name does not fit into a certificate and a path
     */
    public String add(String role, String name, Optional<String> host) throws IOException {
        if (name.isEmpty() || name.matches("(?s).*[\\s,/\\p{Cntrl}].*")) {
            throw new IOException(
                    "\"" + name + "\" is not a valid certificate name; remove whitespace, commas and slashes");
        }
        return add(new Holder(new RoleUri(cluster, role, name), host));
    }

    /** Adds the brokers of one group, and returns the name of their directory. */
    public String addGroup(GroupLimit group) throws IOException {
        // The path must be ASCII, because a service may run in a locale that has no other file names.
        String name = group.toString()
                .codePoints()
                .mapToObj(letter -> letter < 0x80 ? Character.toString(letter) : "u%04x".formatted(letter))
                .collect(Collectors.joining())
                .replaceAll("[^A-Za-z0-9._-]", "-");
        return add(new Holder(new RoleUri(cluster, RoleUri.BROKER, name, Optional.of(group)), Optional.empty()));
    }

    /** Adds the holders that have a certificate here, with their limits. Controllers are left to the configuration, which is newer. */
    public void addExisting() throws IOException {
        try (Stream<Path> places = Files.list(folder)) {
            for (Path place : places.sorted().toList()) {
                Path file = place.resolve(CERTIFICATE);
                List<String> names = Files.isRegularFile(file)
                        ? CertificateNames.of(Certificates.read(file).get(0))
                        : List.of();
                String directory = place.getFileName().toString();
                for (RoleUri stated : RoleUri.among(names)) {
                    RoleUri role = directory.equals(directoryOf(stated)) ? stated : withDecodedName(stated);
                    boolean inPlace = directory.equals(directoryOf(role));
                    if (inPlace
                            && role.cluster().equals(cluster)
                            && !role.role().equals(RoleUri.CONTROLLER)) {
                        add(new Holder(role, Optional.empty()));
                    }
                }
            }
        }
    }

    /** A certificate holds non-ASCII letters percent-encoded, whereas its directory has them as they were given. */
    private static RoleUri withDecodedName(RoleUri role) {
        String name = URLDecoder.decode(role.name().replace("+", "%2B"), StandardCharsets.UTF_8);
        return new RoleUri(role.cluster(), role.role(), name, role.group());
    }

    public boolean hasRole(String role) {
        return holders.values().stream().anyMatch(holder -> holder.role().role().equals(role));
    }

    private String add(Holder holder) throws IOException {
        String directory = directoryOf(holder.role());
        Holder other = holders.putIfAbsent(directory, holder);
        if (other != null && !other.equals(holder)) {
            throw new IOException(other.role() + " and " + holder.role() + " would share " + folder.resolve(directory));
        }
        return directory;
    }

    private static String directoryOf(RoleUri holder) {
        if (holder.group().isPresent()) {
            return "group-" + holder.name();
        }
        return holder.role().equals(holder.name()) ? holder.role() : holder.role() + "-" + holder.name();
    }

    /**
     * Makes all certificates. An existing {@code tls.properties} stays, because operators add lines to it.
     *
     * @return the directory of each
     */
    public List<Path> write() throws IOException {
        List<Path> written = new ArrayList<>();
        for (Map.Entry<String, Holder> entry : holders.entrySet()) {
            Holder holder = entry.getValue();
            List<String> names = new ArrayList<>();
            names.add(holder.role().toString());
            holder.host().ifPresent(names::add);
            Path place = folder.resolve(entry.getKey());
            save(place, new CertificateTemplate(holder.role().name(), names, days, false).issue(Optional.of(issuer)));
            Files.writeString(
                    place.resolve(ISSUERS),
                    Certificates.write(List.of(issuer.chain().get(0))));
            if (!Files.exists(place.resolve(SETTINGS))) {
                Files.writeString(place.resolve(SETTINGS), properties(entry.getKey()));
            }
            written.add(place);
        }
        return written;
    }

    /** Where a file of a holder will be on its machine. */
    public Path installed(String directory, String file) {
        return installed.resolve(directory).resolve(file);
    }

    /** Writes a file that only its owner may read into a holder's directory. */
    public void writePrivate(String directory, String file, String text) throws IOException {
        replace(folder.resolve(directory).resolve(file), text, "rw-------");
    }

    /** Adds lines to the {@code tls.properties} of a holder. */
    public void addSettings(String directory, String... lines) throws IOException {
        Files.write(folder.resolve(directory).resolve(SETTINGS), List.of(lines), StandardOpenOption.APPEND);
    }

    /** The same file is right for RocketMQ's programs and for a controller. */
    private String properties(String directory) {
        List<String> lines = new ArrayList<>(List.of(
                "# Change the paths if this directory is installed elsewhere.",
                "# Controllers and agents verify controllers with ca.pem. RocketMQ's own code verifies what it dials,",
                "# name servers and brokers too, only with tls.client.authServer=true.",
                "tls.test.mode.enable=false",
                "tls.server.need.client.auth=optional"));
        for (String side : List.of("tls.server.", "tls.client.")) {
            lines.add(BrokerConf.line(
                    side + "certPath", installed(directory, CERTIFICATE).toString()));
            lines.add(
                    BrokerConf.line(side + "keyPath", installed(directory, KEY).toString()));
            lines.add(BrokerConf.line(
                    side + "trustCertPath", installed(directory, ISSUERS).toString()));
        }
        return String.join("\n", lines) + "\n";
    }

    private static void save(Path place, CertifiedKey key) throws IOException {
        // Only the holder's own directory is private: a service must be able to pass through those above it.
        Files.createDirectories(place.toAbsolutePath().getParent());
        Files.createDirectories(
                place, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
        replace(place.resolve(CERTIFICATE), Certificates.write(key.chain()), "rw-r--r--");
        replace(place.resolve(KEY), key.writtenKey(), "rw-------");
    }

    /** A file that is renewed keeps its owner and mode, or the service that reads it would lose its key. */
    private static void replace(Path file, String text, String permissions) throws IOException {
        Path next = file.resolveSibling(file.getFileName() + ".next");
        Files.deleteIfExists(next);
        Files.createFile(next, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(permissions)));
        Files.writeString(next, text);
        if (Files.exists(file)) {
            PosixFileAttributes before = Files.readAttributes(file, PosixFileAttributes.class);
            PosixFileAttributeView view =
                    Files.getFileAttributeView(next, PosixFileAttributeView.class, LinkOption.NOFOLLOW_LINKS);
            view.setGroup(before.group());
            view.setPermissions(before.permissions());
            view.setOwner(before.owner());
        }
        Files.move(next, file, StandardCopyOption.REPLACE_EXISTING, StandardCopyOption.ATOMIC_MOVE);
    }
}
