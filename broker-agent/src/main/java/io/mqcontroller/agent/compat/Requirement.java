package io.mqcontroller.agent.compat;

import io.mqcontroller.agent.compat.RocketMqRelease.Trait;
import io.mqcontroller.agent.compat.linkage.ClassFiles;
import io.mqcontroller.agent.compat.linkage.Member;
import io.mqcontroller.agent.runtime.AgentRequest;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Checks one row of the {@link CompatibilityTable} against the class files of a release. Type names are below {@link #ROCKETMQ}. */
@FunctionalInterface
interface Requirement {
    String ROCKETMQ = "org/apache/rocketmq/";

    /** The descriptor of a field whose type differs between releases. */
    String ANY_TYPE = "Ljava/lang/Object;";

    /** What the release lacks, a sentence each. */
    Stream<String> problems(ClassFiles files, RocketMqRelease release);

    default Requirement onlyWith(Trait trait) {
        return (files, release) -> release.has(trait) ? problems(files, release) : Stream.empty();
    }

    /** Requires an instance field or method of any visibility, declared in this very class under one of its names. */
    static Requirement member(String type, List<String> names, String descriptor) {
        return (files, release) -> names.stream()
                        .flatMap(name -> declared(files, type, name).stream())
                        .anyMatch(member -> (member.descriptor().equals(descriptor) || descriptor.equals(ANY_TYPE))
                                && !member.isStatic())
                ? Stream.empty()
                : Stream.of(Member.describe(type, names.get(0), descriptor) + " is missing");
    }

    /** Requires the value that the compiler has copied into the agent. */
    static Requirement constant(String type, String name, Object value) {
        return (files, release) -> {
            Optional<Object> actual = declared(files, type, name).stream()
                    .flatMap(member -> member.constant().stream())
                    .findFirst();
            return actual.equals(Optional.of(value))
                    ? Stream.empty()
                    : Stream.of("constant " + Member.simpleName(type) + "." + name + " is "
                            + actual.map(other -> other + ", not " + value).orElse("missing"));
        };
    }

    /**
     * Requires that a class still uses these names.
     *
     * @param kind what the names are, for the message
     */
    static Requirement mentions(String type, String kind, String... names) {
        return (files, release) -> Arrays.stream(names)
                .filter(name -> !files.mentions(ROCKETMQ + type, name))
                .map(name -> kind + " " + name + " is missing in " + Member.simpleName(type));
    }

    /** Requires that RocketMQ has no request with a code of the agents. */
    static Requirement leavesAgentCodesFree(String type) {
        return (files, release) -> files.declaredMembers(ROCKETMQ + type).stream()
                .filter(field -> field.constant().orElse(null) instanceof Integer code && AgentRequest.isReserved(code))
                .map(field -> "request code " + field.constant().orElseThrow() + " of the agents is taken by "
                        + field.name());
    }

    private static List<Member> declared(ClassFiles files, String type, String name) {
        return files.declaredMembers(ROCKETMQ + type).stream()
                .filter(member -> member.name().equals(name))
                .toList();
    }
}
