package io.mqcontroller.agent.compat;

import org.apache.rocketmq.common.MQVersion;
import org.apache.rocketmq.remoting.protocol.LanguageCode;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Identifies a client's library by the header of its requests.
 *
 * @param language null if this release does not know it
 */
@NullMarked
public record ClientVersion(@Nullable LanguageCode language, int number) {
    private static final int V5_4_0 = 493;
    private static final int V5_5_1 = 515;

    /** These open a connection for each synchronous call that a reset fails, which can prolong an outage. */
    public boolean hasFailoverBug() {
        return language == LanguageCode.JAVA && number >= V5_4_0 && number <= V5_5_1;
    }

    /** Only the Java client's number names its own release. */
    public String text() {
        if (language == LanguageCode.JAVA && number > 0) {
            return "Java "
                    + MQVersion.getVersionDesc(number).replaceFirst("^V", "").replace('_', '.');
        }
        return language == null ? "unknown language" : language.name();
    }
}
