package io.mqcontroller.it.suite;

import java.util.Set;

/** Assigns a test to a suite by its tags, as the tag expressions in {@code pom.xml} do. */
enum Suite {
    /** {@code mvn -B verify}. */
    DEFAULT,
    /** The rest of {@code .ci/run}. */
    EXTENDED,
    /** The shards of {@code .ci/nightly}. */
    NIGHTLY;

    static Suite ofUnitTest(Set<String> tags) {
        if (tags.contains("nightly")) {
            return NIGHTLY;
        }
        return tags.contains("extended") ? EXTENDED : DEFAULT;
    }

    static Suite ofProcessTest(Set<String> tags) {
        if (tags.contains("basic")) {
            return DEFAULT;
        }
        return tags.contains("extended") ? EXTENDED : NIGHTLY;
    }
}
