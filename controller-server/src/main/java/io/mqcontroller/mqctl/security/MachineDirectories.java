package io.mqcontroller.mqctl.security;

import static io.mqcontroller.wire.tls.CertificateFolder.CERTIFICATE;
import static io.mqcontroller.wire.tls.CertificateFolder.ISSUERS;
import static io.mqcontroller.wire.tls.CertificateFolder.KEY;
import static io.mqcontroller.wire.tls.CertificateFolder.SETTINGS;

import io.mqcontroller.controller.config.ControllerConfig;
import io.mqcontroller.wire.client.CallException;
import io.mqcontroller.wire.client.ExitCode;
import io.mqcontroller.wire.tls.CertificateFolder;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * Writes a directory for each machine and each operator, from the directories of the roles. Each has only its own secrets, the script
 * {@code conf/install-machine.sh}, and a manifest for that script, whose lines are {@code SCOPE KEY VALUE}.
 */
@NullMarked
final class MachineDirectories {
    /** The units and the script expect the files there. */
    static final Path INSTALLED = Path.of("/etc/mqcontroller");

    private static final String SCRIPT = "install-machine.sh";
    private static final String MACHINE = "machine";
    private static final List<String> TLS_FILES = List.of(CERTIFICATE, KEY, ISSUERS, SETTINGS);
    private static final Pattern OPERATOR_LINE = Pattern.compile("(?m)^([^#\\s]\\S*)[ \\t]+operator[ \\t].*");

    /** RocketMQ maps every file of its store into memory. */
    private static final Map<String, String> KERNEL_SETTINGS =
            Map.of("vm.max_map_count", "655360", "vm.overcommit_memory", "1", "vm.swappiness", "1");

    private final Path out;
    private final CertificateFolder folder;
    private final Layout layout;
    private final Path conf = confOfRelease();

    /** The text of each file by its path in the directory. */
    private static final class Contents {
        final SortedMap<String, String> files = new TreeMap<>();

        void state(String scope, String key, Object value) {
            files.merge("manifest", scope + " " + key + " " + value + "\n", String::concat);
        }
    }

    MachineDirectories(Path out, CertificateFolder folder, Layout layout) throws IOException, CallException {
        this.out = out;
        this.folder = folder;
        this.layout = layout;
        for (List<Service> services : layout.services().values()) {
            for (Service service : services) {
                checkPaths(service.holder());
            }
        }
    }

    /** An update keeps each {@code tls.properties}, which may have been written for another {@code --install-dir}. */
    private void checkPaths(String holder) throws IOException, CallException {
        if (!folder.read(holder, SETTINGS).orElse(INSTALLED + "/").contains(INSTALLED + "/")) {
            throw new CallException(
                    ExitCode.PRECONDITION,
                    out.resolve(holder).resolve(SETTINGS) + " does not name its files in " + INSTALLED.resolve(holder)
                            + ", where the script installs them; correct its paths");
        }
    }

    /** Returns the directories. */
    List<Path> write(ControllerConfig cluster) throws IOException, CallException {
        List<Path> written = new ArrayList<>();
        for (Map.Entry<Machine, List<Service>> entry : layout.services().entrySet()) {
            written.add(write("machines/" + entry.getKey().host(), ofMachine(entry.getKey(), entry.getValue())));
        }
        // A script for a machine that has left the cluster must not be run by mistake.
        try (Stream<Path> existing = Files.list(out.resolve("machines"))) {
            for (Path directory : existing.toList()) {
                if (!written.contains(directory) && Files.exists(directory.resolve("manifest"))) {
                    folder.mirror(directory, Map.of(), MachineDirectories::isGenerated);
                }
            }
        }
        for (Map.Entry<String, String> operator :
                folder.holdersOf(CertificateOptions.OPERATOR).entrySet()) {
            String name = operator.getValue().startsWith(".") ? operator.getKey() : operator.getValue();
            written.add(write("workstations/" + name, ofWorkstation(operator.getKey(), cluster)));
        }
        return written;
    }

    private Path write(String name, Contents contents) throws IOException {
        contents.files.put("install", Files.readString(conf.resolve(SCRIPT)));
        folder.mirror(out.resolve(name), contents.files, MachineDirectories::isGenerated);
        return out.resolve(name);
    }

    /** An operator may keep other files there, such as the archives. */
    private static boolean isGenerated(String name) {
        return name.matches("install|manifest|sysctl\\.conf|(files|units)(/.*)?");
    }

    private Contents ofMachine(Machine machine, List<Service> services) throws IOException, CallException {
        Contents contents = new Contents();
        contents.state(MACHINE, "address", machine.host());
        contents.state(MACHINE, "software", "mqcontroller");
        if (services.stream().anyMatch(service -> !service.name().equals(Service.CONTROLLER))) {
            contents.state(MACHINE, "software", "rocketmq");
        }
        machine.find("java-home").ifPresent(home -> contents.state(MACHINE, "java-home", home));
        for (Service service : services) {
            describe(service, contents);
            copy(service.holder(), TLS_FILES, contents);
            if (service.name().equals(Service.CONTROLLER)) {
                addController(machine, service, contents);
            } else {
                contents.files.put("files/" + service.name() + ".env", read(service.holder(), service.kind() + ".env"));
            }
            contents.files.put("files/" + service.name() + ".conf", confOf(service));
            contents.files.put(
                    "units/mq" + service.name() + ".service",
                    unit("mq" + service.kind() + ".service")
                            .replace(INSTALLED + "/" + service.kind() + ".", INSTALLED + "/" + service.name() + "."));
            if (service.kind().equals(Service.BROKER)) {
                contents.files.put("sysctl.conf", kernelSettings(machine));
            }
        }
        return contents;
    }

    private static void describe(Service service, Contents contents) {
        String unit = "mq" + service.name();
        contents.state(MACHINE, "service", unit);
        contents.state(unit, "holder", service.holder());
        service.ports().forEach(port -> contents.state(unit, "port", port));
        service.directories().forEach(directory -> contents.state(unit, "directory", directory));
        service.stores().forEach(store -> contents.state(unit, "store", store));
        new TreeMap<>(service.facts()).forEach((key, value) -> contents.state(unit, key, value));
    }

    private void addController(Machine machine, Service service, Contents contents) throws IOException {
        String users = read(service.holder(), SecurityUpdateCommand.USERS);
        contents.files.put(
                "files/" + service.holder() + "/" + SecurityUpdateCommand.USERS,
                machine.find("operators")
                        .map(names -> revokeOthers(users, List.of(names.strip().split("\\s*[,，]\\s*"))))
                        .orElse(users));
        for (String name : List.of("mqcontroller-backup.service", "mqcontroller-backup.timer")) {
            contents.files.put("units/" + name, unit(name));
        }
    }

    private static String revokeOthers(String users, List<String> operators) {
        return OPERATOR_LINE
                .matcher(users)
                .replaceAll(line -> Matcher.quoteReplacement(
                        operators.contains(line.group(1)) ? line.group() : "#!revoked " + line.group(1)));
    }

    private String confOf(Service service) throws CallException {
        if (service.name().equals(Machine.NAME_SERVER)) {
            return ConfigTemplate.EMPTY.with(service.changes());
        }
        return ConfigTemplate.generated(out.resolve(service.holder()).resolve(service.kind() + ".conf"))
                .with(service.changes());
    }

    private static String kernelSettings(Machine machine) {
        SortedMap<String, String> settings = new TreeMap<>(KERNEL_SETTINGS);
        settings.putAll(machine.settings("sysctl"));
        return settings.entrySet().stream()
                .filter(setting -> !setting.getValue().isEmpty())
                .map(setting -> setting + "\n")
                .collect(Collectors.joining("", "# For RocketMQ's broker.\n", ""));
    }

    private Contents ofWorkstation(String holder, ControllerConfig cluster) throws IOException {
        Contents contents = new Contents();
        contents.state(MACHINE, "operator", holder);
        contents.state(
                MACHINE, "endpoints", SecurityFilesCommand.addressesOf(cluster).replace(';', ','));
        contents.state(MACHINE, "software", "mqcontroller");
        if (!layout.nameServers().isEmpty()) {
            contents.state(MACHINE, "software", "rocketmq");
            contents.state(MACHINE, "name-servers", layout.nameServers());
        }
        copy(holder, TLS_FILES, contents);
        copy(holder, List.of("secret", SecurityUpdateCommand.TOOLS), contents);
        return contents;
    }

    private void copy(String holder, List<String> names, Contents contents) throws IOException {
        for (String name : names) {
            contents.files.put("files/" + holder + "/" + name, read(holder, name));
        }
    }

    private String read(String holder, String name) throws IOException {
        return folder.read(holder, name)
                .orElseThrow(() -> new IOException(
                        out.resolve(holder).resolve(name) + " does not exist; restore it from your backup"));
    }

    private String unit(String name) throws IOException {
        return Files.readString(conf.resolve("systemd").resolve(name));
    }

    /** The code lies below the root of the release, both in the archive and in a checkout. */
    private static Path confOfRelease() throws IOException {
        Path code;
        try {
            code = Path.of(MachineDirectories.class
                    .getProtectionDomain()
                    .getCodeSource()
                    .getLocation()
                    .toURI());
        } catch (URISyntaxException e) {
            throw new IOException("cannot find the directory of this release", e);
        }
        for (Path root = code; root != null; root = root.getParent()) {
            if (Files.isRegularFile(root.resolve("conf").resolve(SCRIPT))) {
                return root.resolve("conf");
            }
        }
        throw new IOException("this installation lacks conf/" + SCRIPT + "; run the mqctl of the archive");
    }
}
