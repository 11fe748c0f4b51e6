package io.mqcontroller.agent.config;

import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Arguments of {@code mqbroker}, in all forms in which RocketMQ's own launcher takes them: {@code -c FILE}, {@code -cFILE},
 * {@code --configFile FILE}, {@code --configFile=FILE}.
 *
 * @param file empty only for a check of RocketMQ alone
 * @param nameServers wins over the file's; empty: not given
 * @param print which keys to print instead of starting; empty: none
 * @param check {@code --check}: whether to run the checks of a start instead of starting
 * @param proxy {@code --enable-proxy}: whether a proxy runs in the same process
 * @param proxyFile {@code -pc}: its configuration; empty: the installation's
 * @param resetStore {@code --reset-store}: whether to set aside a store that has lost a volume instead of starting
 * @param padQueues {@code --pad-queues}: whether to give all queues their files instead of starting
 * @param notices about arguments that have no effect
 */
public record BrokerArguments(
        Optional<Path> file,
        String nameServers,
        Optional<Print> print,
        boolean check,
        boolean proxy,
        Optional<Path> proxyFile,
        boolean resetStore,
        boolean padQueues,
        List<String> notices) {
    static final String USAGE =
            "usage: mqbroker -c FILE [-n host:port;host:port] [--enable-proxy [-pc FILE]] [-p | -m | --check | --reset-store | --pad-queues]\n"
                    + "-p prints the effective value of all keys, -m of the important ones\n"
                    + "--check checks RocketMQ, and with -c the file and the store; it starts and changes nothing\n"
                    + "--reset-store sets aside the rest of a store that has permanently lost a volume; it deletes nothing\n"
                    + "--pad-queues prepares a closed store for a broker without the agent, which needs a file for each queue";

    public enum Print {
        ALL,
        IMPORTANT
    }

    /** @throws IllegalArgumentException that says what is wrong with them */
    public static BrokerArguments parse(String... args) {
        Deque<String> left = new ArrayDeque<>(List.of(args));
        Path file = null;
        String nameServers = "";
        Print print = null;
        boolean check = false;
        boolean resetStore = false;
        boolean padQueues = false;
        boolean proxy = false;
        Path proxyFile = null;
        List<String> notices = new ArrayList<>();
        while (!left.isEmpty()) {
            String option = left.pop();
            Optional<String> givenProxyFile = value(option, "-pc", "--proxyConfigPath", left);
            Optional<String> givenFile = value(option, "-c", "--configFile", left);
            Optional<String> givenServers = value(option, "-n", "--namesrvAddr", left);
            if (givenProxyFile.isPresent()) {
                proxyFile = Path.of(givenProxyFile.get()).toAbsolutePath();
            } else if (givenFile.isPresent()) {
                file = Path.of(givenFile.get()).toAbsolutePath();
            } else if (givenServers.isPresent()) {
                nameServers = givenServers.get();
            } else if (option.equals("-p") || option.equals("--printConfigItem")) {
                print = Print.ALL;
            } else if (option.equals("-m") || option.equals("--printImportantConfig")) {
                print = Print.IMPORTANT;
            } else if (option.equals("--check")) {
                check = true;
            } else if (option.equals("--reset-store")) {
                resetStore = true;
            } else if (option.equals("--pad-queues")) {
                padQueues = true;
            } else if (option.equals("--enable-proxy")) {
                proxy = true;
            } else if (option.matches("(?s)\\w[\\w.]*=.*")) {
                // The value may be a secret.
                notices.add(
                        option.substring(0, option.indexOf('='))
                                + " has no effect on the command line, as with RocketMQ's launcher; set it in the file given with -c");
            } else {
                throw new IllegalArgumentException(option + " is not an option of mqbroker\n" + USAGE);
            }
        }
        long actions = Stream.of(print != null, check, resetStore, padQueues)
                .filter(chosen -> chosen)
                .count();
        if (actions > 1 || (file == null && !check)) {
            throw new IllegalArgumentException(USAGE);
        }
        return new BrokerArguments(
                Optional.ofNullable(file),
                nameServers,
                Optional.ofNullable(print),
                check,
                proxy,
                Optional.ofNullable(proxyFile),
                resetStore,
                padQueues,
                List.copyOf(notices));
    }

    public boolean starts() {
        return print.isEmpty() && !check && !resetStore && !padQueues;
    }

    private static Optional<String> value(String option, String letter, String name, Deque<String> left) {
        if (option.equals(letter) || option.equals(name)) {
            if (left.isEmpty()) {
                throw new IllegalArgumentException(option + " needs a value\n" + USAGE);
            }
            return Optional.of(left.pop());
        } else if (option.startsWith(name + "=")) {
            return Optional.of(option.substring(name.length() + 1));
        } else if (option.startsWith(letter) && !option.startsWith("--")) {
            return Optional.of(option.substring(letter.length()));
        }
        return Optional.empty();
    }
}
