package io.mqcontroller.mqctl.store;

import io.mqcontroller.controller.config.ControllerConfig;
import io.mqcontroller.mqctl.report.Report;
import io.mqcontroller.mqctl.report.Table;
import io.mqcontroller.raft.core.NodeId;
import io.mqcontroller.raft.log.KnownStores;
import io.mqcontroller.raft.log.RocksLogStore;
import io.mqcontroller.wire.client.CallException;
import io.mqcontroller.wire.client.ExitCode;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.FileOwnerAttributeView;
import java.nio.file.attribute.UserPrincipal;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code mqctl store peers}: shows and repairs the numbers by which a controller recognizes the stores of the others. */
@Command(
        name = "peers",
        description = "Shows the number that identifies this store, and the numbers that it has recorded for the other"
                + " controllers' stores.")
final class StorePeersCommand extends StoreCommand.OfConfiguration {
    @Option(
            names = "--set",
            split = ",",
            paramLabel = "ID=NUMBER",
            description =
                    "Replace all recorded numbers. List every controller, including this one, with the number of its"
                            + " own store. If a controller has lost its disk, never list the number of its new store.")
    private Map<String, String> given;

    private record Numbers(long own, SortedMap<NodeId, Long> peers) {
        static Numbers of(RocksLogStore log) {
            KnownStores stores = log.knownStores();
            return new Numbers(stores.ownNumber(), stores.members());
        }
    }

    @Override
    public Integer call() throws CallException {
        ControllerConfig config = config();
        Numbers numbers = StoreImage.withCopy(config, Numbers::of);
        if (given != null) {
            numbers = replace(config, peersIn(config.self(), numbers.own()));
        }
        Table table = new Table("CONTROLLER", "STORE", "").row(config.self().value(), hex(numbers.own()), "own");
        List<Object> peers = new ArrayList<>();
        numbers.peers().forEach((id, number) -> {
            table.row(id.value(), hex(number), "recorded");
            peers.add(Report.object("controller", id.value(), "store", hex(number)));
        });
        session()
                .print(new Report("StorePeers")
                        .field("controller", config.self().value())
                        .field("store", hex(numbers.own()))
                        .field("peers", peers)
                        .table(table));
        return ExitCode.OK.number();
    }

    /** The same list serves all controllers, and each checks its own entry, which catches typing errors. */
    private SortedMap<NodeId, Long> peersIn(NodeId self, long own) throws CallException {
        SortedMap<NodeId, Long> numbers = new TreeMap<>();
        for (Map.Entry<String, String> entry : given.entrySet()) {
            if (entry.getKey().isBlank() || !entry.getValue().matches("\\p{XDigit}{16}")) {
                throw new CallException(
                        ExitCode.USAGE,
                        "--set: " + entry + " must be an id and 16 hexadecimal digits, as this command shows them");
            }
            numbers.put(new NodeId(entry.getKey()), HexFormat.fromHexDigitsToLong(entry.getValue()));
        }
        if (!Long.valueOf(own).equals(numbers.remove(self))) {
            throw new CallException(
                    ExitCode.USAGE, "--set must include this controller's own store: " + self + "=" + hex(own));
        }
        return numbers;
    }

    private static Numbers replace(ControllerConfig config, SortedMap<NodeId, Long> peers) throws CallException {
        Path store = config.store().resolve("raft");
        try {
            try {
                return StoreImage.with(config, store, log -> {
                    log.knownStores().replaceMembers(peers);
                    return Numbers.of(log);
                });
            } finally {
                restoreOwner(store);
            }
        } catch (IOException e) {
            throw new CallException(ExitCode.FAILED, "cannot write the store " + store + ": " + e.getMessage());
        }
    }

    /** Opening a store creates files. Made by root, they would keep the controller from starting. */
    private static void restoreOwner(Path store) throws IOException {
        UserPrincipal owner = Files.getOwner(store);
        try (DirectoryStream<Path> files = Files.newDirectoryStream(store)) {
            for (Path file : files) {
                FileOwnerAttributeView view =
                        Files.getFileAttributeView(file, FileOwnerAttributeView.class, LinkOption.NOFOLLOW_LINKS);
                if (!view.getOwner().equals(owner)) {
                    view.setOwner(owner);
                }
            }
        }
    }

    private static String hex(long number) {
        return HexFormat.of().toHexDigits(number);
    }
}
