package io.mqcontroller.agent.clients.requests;

import io.mqcontroller.agent.clients.decide.RequestKind;
import io.mqcontroller.agent.compat.ClientInternals;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;

/** Looks up the codes that the running release has for the rows of {@link RequestKind}. */
@NullMarked
public final class RequestCodes {
    /** The codes of a producer's sends. */
    public static final Set<Integer> SENDS = Set.copyOf(of(RequestKind.SEND));

    private RequestCodes() {}

    public static List<Integer> of(RequestKind kind) {
        return kind.requestNames().stream()
                .flatMap(name -> ClientInternals.requestCode(name).stream())
                .toList();
    }

    public static List<Integer> where(Predicate<RequestKind> kinds) {
        return Arrays.stream(RequestKind.values())
                .filter(kinds)
                .flatMap(kind -> of(kind).stream())
                .toList();
    }
}
