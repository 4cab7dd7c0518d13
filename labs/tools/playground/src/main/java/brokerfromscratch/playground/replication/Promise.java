package brokerfromscratch.playground.replication;

import brokerfromscratch.playground.replication.GameHistory.Fate;
import java.util.Locale;

/** How a client has learnt that a record is stored. Only such a record can be lost. */
enum Promise {
    ACKNOWLEDGED, READ;

    boolean covers(String letter, ClusterScene now) {
        return this == READ ? now.wasRead(letter) : now.isAcknowledged(letter);
    }

    /** Returns the scene in which this promise was made for a record. */
    ClusterScene sceneOf(Fate fate) {
        return this == READ ? fate.read : fate.answered;
    }

    String verb() {
        return name().toLowerCase(Locale.ROOT);
    }
}
