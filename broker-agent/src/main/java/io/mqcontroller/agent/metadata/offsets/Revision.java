package io.mqcontroller.agent.metadata.offsets;

/**
 * Identifies a state of a master's consumer offsets.
 *
 * @param history drawn by each master anew, for it counts anew; 0: none
 */
public record Revision(long history, long number) {
    public static final Revision NONE = new Revision(0, 0);
}
