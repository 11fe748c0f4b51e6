package io.mqcontroller.shared.config;

import java.util.Collection;
import java.util.Comparator;
import java.util.Locale;
import java.util.Optional;
import org.apache.commons.text.similarity.LevenshteinDistance;
import org.jspecify.annotations.NullMarked;

/** Finds the name that a misspelt one was probably meant to be. The case of letters does not count. */
@NullMarked
public final class Spelling {
    private Spelling() {}

    /** The most similar name, however different it is; the first of equally similar ones. Empty if none is known. */
    public static Optional<String> nearest(String given, Collection<String> known) {
        return known.stream().min(Comparator.comparingInt(name -> distance(given, name)));
    }

    /** The most similar name, if at most a quarter of the letters differ. */
    public static Optional<String> similar(String given, Collection<String> known) {
        return nearest(given, known).filter(name -> distance(given, name) <= Math.max(1, given.length() / 4));
    }

    private static int distance(String one, String other) {
        return LevenshteinDistance.getDefaultInstance()
                .apply(one.toLowerCase(Locale.ROOT), other.toLowerCase(Locale.ROOT));
    }
}
