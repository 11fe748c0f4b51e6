package io.mqcontroller.it.manual;

/** Runs an application beside the procedures, and judges what they do to it. */
public interface Application {
    /** The name of its user, and the prefix of its topics and groups. */
    String NAME = "orders";

    String SECRET = "secret-of-orders";

    /** Starts in the workstation's home directory, and returns when messages flow. */
    void start(String jvmOptions);

    /** Runs a procedure, after which messages must flow again. */
    void during(String name, Runnable procedure);

    /** Runs a procedure that crashes a master. Meanwhile the application makes only the sends that RocketMQ's client retries. */
    void withRetriedSendsOnly(Runnable procedure);

    /** Stops sending, and fails if a message was lost, reordered or invented. */
    void finish();

    /** Fails unless the brokers hold the messages that were acknowledged before a procedure began. */
    void assertStoredBefore(String procedure);
}
