package io.mqcontroller.it.manual;

import java.util.List;

/** Runs shell commands on the machines of docs/install.md. Expected outputs are regular expressions that match any part. */
public interface Site {
    String WORKSTATION = "10.0.0.100";
    List<String> CONTROLLERS = List.of("10.0.0.1", "10.0.0.2", "10.0.0.3");
    List<String> BROKERS = List.of("10.0.0.4", "10.0.0.5", "10.0.0.6");
    String GROUP = "broker-a";

    /** Returns the output. Every command of the script must succeed. */
    String run(String machine, String script, String expected);

    default String run(String machine, String script) {
        return run(machine, script, "");
    }

    /** Repeats a script until it succeeds with the expected output. */
    String await(String machine, String script, String expected);
}
