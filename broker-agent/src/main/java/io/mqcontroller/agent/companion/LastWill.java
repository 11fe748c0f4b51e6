package io.mqcontroller.agent.companion;

import io.mqcontroller.agent.runtime.ControllerAccess.User;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * What is to be done when the broker has ended. Broker and companion are of one version, so its form may change with each.
 *
 * @param masterEpoch under which the broker is master; 0: it is not, and its exit is only reported
 * @param controllers host:port of each
 * @param login how to connect to them
 * @param nameServers host:port of each
 * @param port where the broker listens
 * @param roleChange the program that is to be told that it has no role any more; empty: none
 * @param killFrozen whether the broker is to be killed when it stands still and another replica is master
 * @param letGo what takes the master's own address off this machine; empty: it has none
 */
public record LastWill(
        String cluster,
        String brokerName,
        long brokerId,
        int masterEpoch,
        List<String> controllers,
        Login login,
        List<String> nameServers,
        Port port,
        List<String> roleChange,
        boolean killFrozen,
        List<String> letGo) {
    /**
     * How the broker connects to others.
     *
     * @param tlsSettings RocketMQ's system properties about it
     */
    public record Login(boolean tls, Map<String, String> tlsSettings, Optional<User> user) {}

    /**
     * The port of the broker's clients.
     *
     * @param address under which clients know it
     * @param relayMs for how long clients are passed on to the new master; 0: not at all
     */
    public record Port(String host, int number, String address, long relayMs) {}

    void write(DataOutputStream out) throws IOException {
        out.writeUTF(cluster);
        out.writeUTF(brokerName);
        out.writeLong(brokerId);
        out.writeInt(masterEpoch);
        writeAll(controllers, out);
        out.writeBoolean(login.tls());
        out.writeInt(login.tlsSettings().size());
        for (Map.Entry<String, String> setting : login.tlsSettings().entrySet()) {
            out.writeUTF(setting.getKey());
            out.writeUTF(setting.getValue());
        }
        out.writeBoolean(login.user().isPresent());
        if (login.user().isPresent()) {
            out.writeUTF(login.user().get().name());
            out.writeUTF(login.user().get().secret());
        }
        writeAll(nameServers, out);
        out.writeUTF(port.host());
        out.writeInt(port.number());
        out.writeUTF(port.address());
        out.writeLong(port.relayMs());
        writeAll(roleChange, out);
        out.writeBoolean(killFrozen);
        writeAll(letGo, out);
        out.flush();
    }

    private static void writeAll(List<String> texts, DataOutputStream out) throws IOException {
        out.writeInt(texts.size());
        for (String text : texts) {
            out.writeUTF(text);
        }
    }

    private static List<String> readAll(DataInputStream in) throws IOException {
        List<String> texts = new ArrayList<>();
        for (int left = in.readInt(); left > 0; left--) {
            texts.add(in.readUTF());
        }
        return texts;
    }

    private static LastWill read(DataInputStream in) throws IOException {
        String cluster = in.readUTF();
        String brokerName = in.readUTF();
        long brokerId = in.readLong();
        int masterEpoch = in.readInt();
        List<String> controllers = readAll(in);
        boolean tls = in.readBoolean();
        Map<String, String> tlsSettings = new TreeMap<>();
        for (int left = in.readInt(); left > 0; left--) {
            tlsSettings.put(in.readUTF(), in.readUTF());
        }
        Optional<User> user = in.readBoolean() ? Optional.of(new User(in.readUTF(), in.readUTF())) : Optional.empty();
        List<String> nameServers = readAll(in);
        Port port = new Port(in.readUTF(), in.readInt(), in.readUTF(), in.readLong());
        return new LastWill(
                cluster,
                brokerName,
                brokerId,
                masterEpoch,
                controllers,
                new Login(tls, tlsSettings, user),
                nameServers,
                port,
                readAll(in),
                in.readBoolean(),
                readAll(in));
    }

    /**
     * Waits for the end of the pipe, which is the end of the broker, and returns the last will that came whole.
     *
     * @param prepare is given each one that comes
     */
    public static Optional<LastWill> awaitLast(DataInputStream pipe, Consumer<LastWill> prepare) throws IOException {
        Optional<LastWill> last = Optional.empty();
        try {
            while (true) {
                last = Optional.of(read(pipe));
                prepare.accept(last.get());
            }
        } catch (EOFException ended) {
            return last;
        }
    }
}
