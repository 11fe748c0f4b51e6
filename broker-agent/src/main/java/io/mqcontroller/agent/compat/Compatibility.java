package io.mqcontroller.agent.compat;

import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Lists what a release of RocketMQ lacks, and decides whether a broker may start nevertheless. */
@NullMarked
public record Compatibility(RocketMqRelease release, List<Gap> gaps) {
    /** @param text a sentence */
    public record Gap(Feature feature, String text) {}

    boolean lacks(Feature feature) {
        return textsOf(feature).findAny().isPresent();
    }

    /** @throws IllegalArgumentException with a line for each gap of these features */
    public void require(Set<Feature> used) {
        List<Feature> missing = used.stream().filter(this::lacks).sorted().toList();
        if (!missing.isEmpty()) {
            throw new IllegalArgumentException(
                    "the agent cannot run in this installation of RocketMQ " + release + ":\n"
                            + missing.stream().flatMap(this::linesOf).collect(Collectors.joining())
                            + "use an unmodified RocketMQ " + RocketMqRelease.supported()
                            + ", or a newer mqcontroller; the store was not opened");
        }
    }

    private Stream<String> linesOf(Feature feature) {
        return Stream.concat(
                textsOf(feature).map(text -> "  " + text + "\n"),
                feature.offSwitch().stream()
                        .map(setting -> "that concerns only " + feature.text() + "; a broker that has none starts with "
                                + setting + "\notherwise "));
    }

    /** A line for each feature that the agent must do without. */
    public List<String> warnings() {
        return gaps.stream()
                .map(Gap::feature)
                .distinct()
                .map(feature -> "in RocketMQ " + release + " the agent runs "
                        + feature.offSwitch()
                                .map(setting -> "only with " + setting + ", ")
                                .orElse("")
                        + "without " + feature.text() + ": "
                        + textsOf(feature).collect(Collectors.joining("; ")))
                .toList();
    }

    private Stream<String> textsOf(Feature feature) {
        return gaps.stream().filter(gap -> gap.feature() == feature).map(Gap::text);
    }
}
