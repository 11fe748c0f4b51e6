package io.mqcontroller.shared.broker;

import io.mqcontroller.shared.config.ValueType;
import java.util.Arrays;
import java.util.Locale;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Says whether a broker encrypts the replication of its commit log; {@code replicationTls}. */
@NullMarked
public enum ReplicationTlsMode {
    /** Never. An unmodified broker and a broker without certificates behave like this. */
    OFF,
    /** With every replica that can. */
    PERMISSIVE,
    /** Always, as master and as slave. */
    ENFORCING;

    private static final ValueType<ReplicationTlsMode> NAMES = ValueType.oneOf(ReplicationTlsMode.class);

    /** RocketMQ's own modes say "disabled", and YAML turns an unquoted "off" into "false". */
    public static final ValueType<ReplicationTlsMode> TYPE = new ValueType<>(
            NAMES.range(),
            text -> text.matches("(?i)disabled|false") ? OFF : NAMES.parser().apply(text));

    /** The form in which one agent tells another. */
    public String text() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** @param text null from a broker that announces nothing */
    public static ReplicationTlsMode announced(@Nullable String text) {
        return Arrays.stream(values())
                .filter(mode -> mode.text().equals(text))
                .findFirst()
                .orElse(OFF);
    }
}
