package io.mqcontroller.controller.liveness;

import java.util.HashMap;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;

/** Lets equal immutable values share one object, because most groups have the same settings and judgements. Not thread safe. */
@NullMarked
public final class Interner<T> {
    private final int capacity;
    private final Map<T, T> known = new HashMap<>();

    /** @param capacity a full table starts empty again, which only costs some sharing */
    public Interner(int capacity) {
        this.capacity = capacity;
    }

    public T intern(T value) {
        if (known.size() >= capacity) {
            known.clear();
        }
        return known.computeIfAbsent(value, Function.identity());
    }
}
