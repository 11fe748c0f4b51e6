package io.mqcontroller.shared.broker;

import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/** Says what a change of a broker's key at run time does. The resource {@code key-classes.txt} gives each key its class. */
@NullMarked
public enum KeyClass {
    /** Effective immediately. */
    NOW,
    /** Written to the file, and effective from the next start. */
    RESTART,
    ROLE,
    IDENTITY,
    PATH,
    PROGRAM,
    FORMAT,
    GUARANTEE,
    ACCESS;

    /** Empty for a key that no supported release has. */
    public static Optional<KeyClass> of(String key) {
        return KeyTable.find(key).map(KeyTable.Entry::keyClass);
    }

    /** Whether a key of this class describes neither credentials nor a program, whose arguments may be a token. */
    public boolean isHarmlessToShow() {
        return switch (this) {
            case NOW, RESTART, ROLE, IDENTITY, PATH, FORMAT, GUARANTEE -> true;
            case PROGRAM, ACCESS -> false;
        };
    }

    /**
     * Why such a key is rejected, and what to do instead; empty if it is accepted.
     *
     * @param editFile the usual remedy
     */
    public Optional<String> rejection(String editFile) {
        return switch (this) {
            case NOW, RESTART -> Optional.empty();
            case ROLE ->
                Optional.of(
                        "the controllers assign roles and ids; to change the master, run \"mqctl group switchover GROUP\"");
            case IDENTITY -> Optional.of("it identifies this replica; " + editFile);
            case PATH -> Optional.of("it decides where files are; " + editFile);
            case PROGRAM -> Optional.of("it names code that the broker runs; " + editFile);
            case FORMAT ->
                Optional.of("the stored data depends on it; check that the store allows the change, " + editFile);
            case GUARANTEE -> Optional.of("it can make a failover lose or repeat messages; " + editFile);
            case ACCESS -> Optional.of("it controls access to this broker; " + editFile);
        };
    }
}
