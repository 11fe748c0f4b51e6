package io.mqcontroller.wire.tls;

import io.mqcontroller.shared.broker.BrokerConf;
import io.mqcontroller.shared.config.ConfigFile;
import io.mqcontroller.shared.files.FileSync;
import io.mqcontroller.shared.net.CertificateNames;
import io.mqcontroller.shared.net.GroupLimit;
import io.mqcontroller.shared.net.RoleUri;
import io.netty.util.NetUtil;
import java.io.IOException;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Writes the certificates of a cluster: the CA, and for each holder a complete directory that is copied to its machine. */
public final class CertificateFolder {
    public static final String SETTINGS = "tls.properties";
    public static final String CERTIFICATE = "cert.pem";
    public static final String KEY = "key.pem";
    public static final String ISSUERS = "ca.pem";

    private static final int ISSUER_DAYS = 3_650;

    /** Earlier than the alerts, which fire 14 days before the expiry. */
    private static final int RENEWAL_DAYS = 30;

    private final Path folder;
    private final Path installed;
    private final String cluster;
    private final int days;
    /** By the name of the directory. */
    private final Map<String, Holder> holders = new LinkedHashMap<>();

    private CertifiedKey issuer;
    private final Set<Path> changed = new LinkedHashSet<>();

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
        if (!Files.exists(place.resolve(KEY))) {
            throw new IOException(place.resolve(KEY) + " does not exist; "
                    + (directories().isEmpty()
                            ? "give the --out in which the certificates were created"
                            : "return the directory ca from where you keep it offline"));
        }
        issuer = CertifiedKey.read(place.resolve(CERTIFICATE), place.resolve(KEY), Optional.empty());
    }

    /** The names of the directories that have a certificate, including that of the CA. */
    public List<String> directories() throws IOException {
        if (!Files.isDirectory(folder)) {
            return List.of();
        }
        try (Stream<Path> places = Files.list(folder)) {
            return places.filter(place -> Files.isRegularFile(place.resolve(CERTIFICATE)))
                    .map(place -> place.getFileName().toString())
                    .sorted()
                    .toList();
        }
    }

    /** The files that were written, without those that kept their content. */
    public List<Path> changed() {
        return List.copyOf(changed);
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
        for (String directory : directories()) {
            List<String> names = CertificateNames.of(
                    Certificates.read(folder.resolve(directory).resolve(CERTIFICATE))
                            .get(0));
            for (RoleUri stated : RoleUri.among(names)) {
                RoleUri role = directory.equals(directoryOf(stated)) ? stated : withDecodedName(stated);
                boolean inPlace = directory.equals(directoryOf(role));
                if (inPlace && role.cluster().equals(cluster) && !role.role().equals(RoleUri.CONTROLLER)) {
                    add(new Holder(role, Optional.empty()));
                }
            }
        }
    }

    /** A certificate holds non-ASCII letters percent-encoded, whereas its directory has them as they were given. */
    private static RoleUri withDecodedName(RoleUri role) {
        String name = URLDecoder.decode(role.name().replace("+", "%2B"), StandardCharsets.UTF_8);
        return new RoleUri(role.cluster(), role.role(), name, role.group());
    }

    /** By directory, the names of the holders that have this role. */
    public Map<String, String> holdersOf(String role) {
        Map<String, String> names = new LinkedHashMap<>();
        holders.forEach((directory, holder) -> {
            if (holder.role().role().equals(role)) {
                names.put(directory, holder.role().name());
            }
        });
        return names;
    }

    public boolean hasRole(String role) {
        return !holdersOf(role).isEmpty();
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
        for (Map.Entry<String, Holder> holder : holders.entrySet()) {
            issue(holder.getKey(), holder.getValue());
        }
        return places();
    }

    /** The same for the holders that lack a certificate, whose host has changed, or whose certificate expires soon. Only they need the CA. */
    public List<Path> writeOutdated() throws IOException {
        for (Map.Entry<String, Holder> holder : holders.entrySet()) {
            if (!isCurrent(folder.resolve(holder.getKey()), holder.getValue())) {
                if (issuer == null) {
                    readIssuer();
                }
                issue(holder.getKey(), holder.getValue());
            }
        }
        return places();
    }

    private List<Path> places() {
        return holders.keySet().stream().map(folder::resolve).toList();
    }

    private boolean isCurrent(Path place, Holder holder) {
        try {
            X509Certificate certificate = CertifiedKey.read(
                            place.resolve(CERTIFICATE), place.resolve(KEY), Optional.empty())
                    .chain()
                    .get(0);
            List<String> names = CertificateNames.of(certificate);
            Instant renewal = Instant.now().plus(Duration.ofHours(Math.min(RENEWAL_DAYS * 24L, days * 8L)));
            return Files.exists(place.resolve(SETTINGS))
                    && holder.host().stream().allMatch(host -> names.stream().anyMatch(name -> isSameHost(name, host)))
                    && certificate.getNotAfter().toInstant().isAfter(renewal);
        } catch (IOException unusable) {
            return false;
        }
    }

    /** A certificate gives an IPv6 address in its long form. */
    private static boolean isSameHost(String name, String host) {
        byte[] address = NetUtil.createByteArrayFromIpAddressString(host);
        return address == null
                ? name.equalsIgnoreCase(host)
                : Arrays.equals(address, NetUtil.createByteArrayFromIpAddressString(name));
    }

    private void issue(String directory, Holder holder) throws IOException {
        List<String> names = new ArrayList<>();
        names.add(holder.role().toString());
        holder.host().ifPresent(names::add);
        Path place = folder.resolve(directory);
        save(place, new CertificateTemplate(holder.role().name(), names, days, false).issue(Optional.of(issuer)));
        Files.writeString(
                place.resolve(ISSUERS),
                Certificates.write(List.of(issuer.chain().get(0))));
        if (!Files.exists(place.resolve(SETTINGS))) {
            Files.writeString(place.resolve(SETTINGS), properties(directory));
        }
    }

    /** Where a file of a holder will be on its machine. */
    public Path installed(String directory, String file) {
        return installed.resolve(directory).resolve(file);
    }

    /** Writes a file that only its owner may read into a holder's directory. */
    public void writePrivate(String directory, String file, String text) throws IOException {
        replace(folder.resolve(directory).resolve(file), text, "rw-------");
    }

    /**
     * Gives a directory these files, which only its owner may use; one that begins with {@code #!/} is executable.
     *
     * @param files the texts by their relative paths; without any, an empty directory is deleted too
     * @param generated which other relative paths are deleted
     */
    public void mirror(Path directory, Map<String, String> files, Predicate<String> generated) throws IOException {
        for (Map.Entry<String, String> file : files.entrySet()) {
            Path path = directory.resolve(file.getKey());
            Files.createDirectories(
                    path.resolveSibling(""),
                    PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
            replace(path, file.getValue(), file.getValue().startsWith("#!/") ? "rwx------" : "rw-------");
        }
        try (Stream<Path> existing = Files.walk(directory)) {
            for (Path path : existing.sorted(Comparator.reverseOrder()).toList()) {
                String name = directory.relativize(path).toString();
                boolean wanted = files.keySet().stream()
                        .anyMatch(file -> directory.resolve(file).startsWith(path));
                if (!wanted && (generated.test(name) || (name.isEmpty() && isEmpty(path)))) {
                    Files.delete(path);
                    changed.add(path);
                }
            }
        }
    }

    private static boolean isEmpty(Path directory) throws IOException {
        try (Stream<Path> entries = Files.list(directory)) {
            return entries.findAny().isEmpty();
        }
    }

    /** Adds lines to the {@code tls.properties} of a holder, unless it sets their keys. */
    public void addSettings(String directory, String... lines) throws IOException {
        Path file = folder.resolve(directory).resolve(SETTINGS);
        Set<String> present = ConfigFile.read(file).values().keySet();
        String text = Files.readString(file, StandardCharsets.ISO_8859_1);
        List<String> missing = Stream.of(lines)
                .filter(line -> !present.contains(line.substring(0, line.indexOf('='))))
                .toList();
        if (!missing.isEmpty()) {
            Files.writeString(
                    file,
                    (text.endsWith("\n") ? "" : "\n") + String.join("\n", missing) + "\n",
                    StandardOpenOption.APPEND);
            changed.add(file);
        }
    }

    /** The text of a holder's file; empty if it does not exist. */
    public Optional<String> read(String directory, String file) throws IOException {
        Path path = folder.resolve(directory).resolve(file);
        return Files.exists(path) ? Optional.of(Files.readString(path)) : Optional.empty();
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

    private void save(Path place, CertifiedKey key) throws IOException {
        // Only the holder's own directory is private: a service must be able to pass through those above it.
        Files.createDirectories(place.toAbsolutePath().getParent());
        Files.createDirectories(
                place, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
        replace(place.resolve(CERTIFICATE), Certificates.write(key.chain()), "rw-r--r--");
        replace(place.resolve(KEY), key.writtenKey(), "rw-------");
    }

    /** A file that is renewed keeps its owner and mode, or the service that reads it would lose its key. */
    private void replace(Path file, String text, String permissions) throws IOException {
        if (Files.exists(file) && Arrays.equals(Files.readAllBytes(file), text.getBytes(StandardCharsets.UTF_8))) {
            return;
        }
        changed.add(file);
        Path next = FileSync.draftOf(file);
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
        FileSync.publish(next, file);
    }
}
