package io.mqcontroller.server.access;

import io.mqcontroller.controller.config.AccessSettings;
import io.mqcontroller.controller.config.Credentials;
import io.mqcontroller.controller.config.UserRole;
import io.mqcontroller.shared.config.ConfigFile;
import io.mqcontroller.shared.config.FileText;
import io.mqcontroller.shared.config.Secrets;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.text.Normalizer;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Holds the users that have a secret with this controller. Immutable.
 *
 * @param revoked the names of operators and readers whose certificates no longer count
 */
public record Users(Map<String, User> byName, Set<String> revoked) {
    /** 0.7.0 takes such a line for a comment, so the file stays valid in a rollback. */
    private static final String REVOKED = "#!revoked";

    private static final Pattern NON_ASCII = Pattern.compile("\\P{ASCII}+");
    private static final Set<PosixFilePermission> OF_OTHERS = Set.of(
            PosixFilePermission.GROUP_READ,
            PosixFilePermission.GROUP_WRITE,
            PosixFilePermission.OTHERS_READ,
            PosixFilePermission.OTHERS_WRITE);

    public Users {
        byName = Map.copyOf(byName);
        revoked = Set.copyOf(revoked);
    }

    public Users(Map<String, User> byName) {
        this(byName, Set.of());
    }

    /** Somebody with a secret. */
    public record User(UserRole role, String secret) {
        /** Without the secret: it must not get into a log by accident. */
        @Override
        public String toString() {
            return role.toString();
        }
    }

    /**
     * The users of the configuration and of its file.
     *
     * @throws IOException that says what is wrong in the file, without secrets
     */
    public static Users read(AccessSettings settings) throws IOException {
        Map<String, User> users = new TreeMap<>();
        Set<String> revoked = new TreeSet<>();
        if (settings.users().isPresent()) {
            readFile(settings.users().get(), users, revoked);
        }
        return withConfigured(settings, users, revoked);
    }

    /**
     * What remains of these users while their file has an error. Such a file can take access away, but never grants it or lifts a
     * revocation. An operator or reader stays only if its line is unchanged. A broker's user also stays if its line or the file is
     * unreadable, because rejected heartbeats would stop its groups.
     */
    public Users remainingWith(AccessSettings settings) {
        Optional<List<String>> lines = settings.users().flatMap(Users::linesIfReadable);
        Map<String, Optional<User>> listed = new TreeMap<>();
        Set<String> allRevoked = new TreeSet<>(revoked);
        for (String line : lines.orElse(List.of())) {
            String[] words = line.strip().split("\\s+");
            if (words[0].equals(REVOKED)) {
                Stream.of(words).skip(1).forEach(name -> revoke(name, allRevoked));
            } else {
                listed.put(words[0], userOf(words));
            }
        }
        Map<String, User> remaining = new TreeMap<>();
        byName.forEach((name, user) -> {
            Optional<User> now = listed.getOrDefault(name, Optional.empty());
            boolean unreadable = lines.isEmpty() || (listed.containsKey(name) && now.isEmpty());
            if (unreadable ? !isPerson(user.role()) : now.equals(Optional.of(user))) {
                remaining.put(name, user);
            }
        });
        return withConfigured(settings, remaining, allRevoked);
    }

    private static Users withConfigured(AccessSettings settings, Map<String, User> users, Set<String> revoked) {
        settings.brokers().ifPresent(broker -> add(broker, UserRole.BROKER, users));
        settings.operator().ifPresent(operator -> add(operator, UserRole.OPERATOR, users));
        users.entrySet()
                .removeIf(user -> revoked.contains(user.getKey())
                        && isPerson(user.getValue().role()));
        return new Users(users, revoked);
    }

    /** A server keeps its role even if it shares its name with a revoked operator. */
    boolean isRevoked(Caller caller) {
        return caller.role().filter(Users::isPerson).isPresent() && revoked.contains(caller.name());
    }

    private static boolean isPerson(UserRole role) {
        return role == UserRole.OPERATOR || role == UserRole.READER;
    }

    Optional<User> find(String name) {
        return Optional.ofNullable(byName.get(name)).filter(user -> !Secrets.isSample(user.secret()));
    }

    /** Names the users that cannot authenticate. They are no error, which would keep the other changes of the file from counting. */
    public Optional<String> warning() {
        List<String> names = byName.keySet().stream()
                .filter(name -> find(name).isEmpty())
                .sorted()
                .toList();
        return names.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        "authenticationUserFile: these users are rejected, because they have the secret of RocketMQ's sample"
                                + " files, which is public: " + String.join(", ", names));
    }

    /** These users, with the objects of {@code before} for those that are unchanged: a session lasts as long as its user's object. */
    Users keepingSessionsOf(Users before) {
        Map<String, User> users = new TreeMap<>(byName);
        users.replaceAll((name, user) -> before.find(name).filter(user::equals).orElse(user));
        return new Users(users, revoked);
    }

    /** By identity, so that a user that is removed and added again does not get its old sessions back. */
    @SuppressWarnings("ReferenceEquality")
    boolean stillHas(String name, User user) {
        return byName.get(name) == user;
    }

    boolean isEmpty() {
        return byName.isEmpty();
    }

    private static void add(Credentials credentials, UserRole role, Map<String, User> users) {
        users.put(credentials.name(), new User(role, credentials.secret()));
    }

    private static void readFile(Path file, Map<String, User> users, Set<String> revoked) throws IOException {
        if (!Files.exists(file)) {
            throw new IOException("authenticationUserFile: " + file + " does not exist");
        }
        if (Files.getPosixFilePermissions(file).stream().anyMatch(OF_OTHERS::contains)) {
            throw new IOException(
                    "authenticationUserFile: users other than the owner can read " + file + ": chmod 600 " + file);
        }
        int number = 0;
        for (String line : linesOf(file)) {
            number++;
            String[] words = line.strip().split("\\s+");
            boolean comment = line.startsWith("#") && !words[0].equals(REVOKED);
            if (!comment && !FileText.isValid(line)) {
                throw new IOException("authenticationUserFile: line " + number + " of " + file
                        + " has letters that are not UTF-8; save the file as UTF-8");
            }
            if (words[0].equals(REVOKED)) {
                if (words.length != 2) {
                    throw new IOException("authenticationUserFile: line " + number + " of " + file
                            + " must contain one name after " + REVOKED);
                }
                revoke(words[1], revoked);
                continue;
            } else if (line.isBlank() || comment) {
                continue;
            }
            Optional<User> user = userOf(words);
            if (user.isEmpty()) {
                throw new IOException("authenticationUserFile: line " + number + " of " + file
                        + " must contain a name, a role (operator, reader or broker) and a secret");
            }
            users.put(words[0], user.get());
        }
    }

    private static Optional<User> userOf(String[] words) {
        return words.length == 3 ? roleOf(words[1]).map(role -> new User(role, words[2])) : Optional.empty();
    }

    private static void revoke(String name, Set<String> revoked) {
        revoked.add(name);
        revoked.add(asInCertificate(name));
    }

    private static Optional<List<String>> linesIfReadable(Path file) {
        try {
            return Optional.of(
                    FileText.salvage(ConfigFile.bytesOf(file)).lines().toList());
        } catch (IOException unreadable) {
            return Optional.empty();
        }
    }

    private static String asInCertificate(String name) {
        return NON_ASCII
                .matcher(Normalizer.normalize(name, Normalizer.Form.NFC))
                .replaceAll(letters -> URLEncoder.encode(letters.group(), StandardCharsets.UTF_8));
    }

    private static List<String> linesOf(Path file) throws IOException {
        try {
            return FileText.of(ConfigFile.bytesOf(file)).text().lines().toList();
        } catch (IllegalArgumentException e) {
            throw new IOException("authenticationUserFile: " + file + " " + e.getMessage(), e);
        }
    }

    private static Optional<UserRole> roleOf(String word) {
        return switch (word.toLowerCase(java.util.Locale.ROOT)) {
            case "operator" -> Optional.of(UserRole.OPERATOR);
            case "reader" -> Optional.of(UserRole.READER);
            case "broker" -> Optional.of(UserRole.BROKER);
            default -> Optional.empty();
        };
    }
}
