package io.mqcontroller.it.manual;

import java.util.List;

/** Runs shell commands on the machines of docs/install.md. Expected outputs are regular expressions that match any part. */
public interface Site {
    String WORKSTATION = "10.0.0.100";
    List<String> CONTROLLERS = List.of("10.0.0.1", "10.0.0.2", "10.0.0.3");

    /** For the tests that keep the brokers off the controllers' machines, as the previous release's guide does. */
    List<String> BROKERS = List.of("10.0.0.4", "10.0.0.5", "10.0.0.6");

    String SPARE = "10.0.0.7";
    String NAME_SERVERS = "10.0.0.1:9876;10.0.0.2:9876;10.0.0.3:9876";
    String GROUP = "broker-a";

    /** Returns the output. Every command of the script must succeed. */
    String run(String machine, String script, String expected);

    default String run(String machine, String script) {
        return run(machine, script, "");
    }

    /** Repeats a script until it succeeds with the expected output. */
    String await(String machine, String script, String expected);

    /** Kills all processes of a machine. Its next use boots it again. */
    void powerOff(String machine);

    /** Takes a machine off the network until its next boot, so that it neither closes nor rejects a connection. */
    void unplug(String machine);

    /** Runs a script that shuts the machine down, and waits until it is off. Its next use boots it again. */
    void shutDown(String machine, String script);
}
