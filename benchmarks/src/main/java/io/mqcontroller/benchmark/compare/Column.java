package io.mqcontroller.benchmark.compare;

/** Names one cluster of a comparison, and the sends a second of its default producer. */
record Column(ComparedSystem system, ComparedSize size, int rate) {

    String title() {
        return system.title + (size == ComparedSize.NEW ? "" : ", " + size) + ", " + rate + " sends/s";
    }

    @Override
    public String toString() {
        return system + (size == ComparedSize.NEW ? "" : "-" + size) + "-" + rate;
    }
}
