package brokerfromscratch.lab.demo;

/** A guarantee that the broker has not kept, with a line as evidence. */
record Finding(Guarantee guarantee, String evidence) {

    /** The guarantees of a log. Each one can fail without the others. */
    enum Guarantee {
        /** An acknowledged line was not read back. */
        NOTHING_LOST("lost"),
        /** A line was read back twice. */
        NOTHING_DUPLICATED("duplicated"),
        /** A line was read back after one that was sent later to the same partition. */
        NOTHING_REORDERED("out of order"),
        /** What was read back was never sent, or was sent with another text or key. */
        NOTHING_ALTERED("altered"),
        /** An acknowledged line was read back, but from another place than the acknowledgement names. */
        NOTHING_MOVED("not where it was acknowledged");

        private final String broken;

        Guarantee(String broken) {
            this.broken = broken;
        }

        /** Describes a line for which this guarantee was not kept. */
        String broken() {
            return broken;
        }
    }
}
