package io.mqcontroller.it.check;

/**
 * Marks the part of a history that belongs to one event, on the wall clock.
 *
 * @param struckMs when the fault had taken effect
 * @param endMs exclusive
 */
public record EventWindow(String name, long beginMs, long struckMs, long endMs) {
    boolean contains(long atMs) {
        return beginMs <= atMs && atMs < endMs;
    }
}
