package io.mqcontroller.benchmark.compare;

/** Names one cluster of a comparison, which is a column of its tables. */
record Column(ComparedSystem system, ComparedSize size) {

    String title() {
        return system.title + (size == ComparedSize.NEW ? "" : ", " + size);
    }

    @Override
    public String toString() {
        return system + (size == ComparedSize.NEW ? "" : "-" + size);
    }
}
