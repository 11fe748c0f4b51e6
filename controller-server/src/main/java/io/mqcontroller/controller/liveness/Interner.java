package io.mqcontroller.controller.liveness;

import java.util.HashMap;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;

/** Lets equal immutable values share one object, because most groups have the same settings and judgements. Not thread safe. */
@NullMarked
public final class Interner<K, V> {
    private final int capacity;
    private final Function<K, V> create;
    private final Map<K, V> known = new HashMap<>();

    /** @param capacity a full table starts empty again, which only costs some sharing */
    public Interner(int capacity, Function<K, V> create) {
        this.capacity = capacity;
        this.create = create;
    }

    public static <T> Interner<T, T> of(int capacity) {
        return new Interner<>(capacity, Function.identity());
    }

    public V intern(K key) {
        if (known.size() >= capacity) {
            known.clear();
        }
        return known.computeIfAbsent(key, create);
    }
}
