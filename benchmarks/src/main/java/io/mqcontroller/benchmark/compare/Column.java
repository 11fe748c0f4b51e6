package io.mqcontroller.benchmark.compare;

/** Names one cluster of a comparison, and its load: the sends a second, and the release of the client. */
record Column(ComparedSystem system, ComparedSize size, int rate, String client) {

    String title() {
        return system.title + (size == ComparedSize.NEW ? "" : ", " + size) + ", " + rate + " sends/s, client "
                + client;
    }

    /** Whether this is our cluster, and the other one took turns with it. */
    boolean isOursBeside(Column other) {
        return system == ComparedSystem.OURS
                && other.system != system
                && other.equals(new Column(other.system, size, rate, client));
    }

    @Override
    public String toString() {
        return system + (size == ComparedSize.NEW ? "" : "-" + size) + "-" + rate + "-" + client.replace('.', '_');
    }
}
