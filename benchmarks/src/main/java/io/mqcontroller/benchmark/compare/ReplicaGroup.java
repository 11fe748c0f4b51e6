package io.mqcontroller.benchmark.compare;

import io.mqcontroller.it.broker.Broker;
import io.mqcontroller.it.client.DriverLauncher;
import io.mqcontroller.it.controller.ControllerCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/** Runs three replicas, a name server, and whatever elects their master. */
interface ReplicaGroup extends AutoCloseable {
    Path folder();

    String nameServer();

    List<Broker> brokers();

    /** The JVM options with which a client may create, write and read a topic. */
    List<String> clientOptions();

    default Optional<ControllerCluster> controllers() {
        return Optional.empty();
    }

    default DriverLauncher driver() {
        return new DriverLauncher(folder(), nameServer(), clientOptions());
    }

    /** Starts the servers, and makes the group ready for its first client and its first event. */
    void prepare();

    /** Names the topic that receives messages from now on. Without controllers, only its queues show that slaves replicate. */
    default void onLoad(String topic) {}

    /** Waits until the group has a master, whatever its slaves do. */
    Broker awaitMaster();

    /** Waits until both slaves replicate, and returns the master. */
    Broker awaitHealthy();

    /** Waits until another replica is master, and no longer waits for this one. */
    void awaitContinuesWithout(Broker broker);

    /** Moves the master role, and returns when the successor is elected. */
    void switchOver(Broker master, Broker successor) throws IOException;

    /** The pause of writes that {@code mqctl events} gives for the latest election. */
    default OptionalLong reportedPauseMs() {
        return OptionalLong.empty();
    }

    /** The CPU time so far of the running servers and clients, whose working directories are in the folder. */
    default Duration cpuTime() {
        return ProcessHandle.current()
                .descendants()
                .filter(this::runsInFolder)
                .flatMap(process -> process.info().totalCpuDuration().stream())
                .reduce(Duration.ZERO, Duration::plus);
    }

    private boolean runsInFolder(ProcessHandle process) {
        try {
            return Files.readSymbolicLink(Path.of("/proc/" + process.pid() + "/cwd"))
                    .startsWith(folder());
        } catch (IOException processHasExited) {
            return false;
        }
    }

    default List<Broker> allBut(Broker broker) {
        return brokers().stream().filter(other -> other != broker).toList();
    }

    @Override
    void close();
}
