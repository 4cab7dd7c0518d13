package brokerfromscratch.playground.replication;

import static brokerfromscratch.playground.replication.NodeIds.BROKERS;
import static brokerfromscratch.playground.replication.NodeIds.CONSUMER;
import static brokerfromscratch.playground.replication.NodeIds.PRODUCER;

import brokerfromscratch.playground.game.Words;
import java.util.List;

/** The line between two brokers, or from a client to a broker. The lower number comes first, so the second end is a broker. */
record Link(int first, int second) {
    /** All links except the consumer's. */
    static final List<Link> CUTTABLE = List.of(new Link(1, 2), new Link(1, 3), new Link(2, 3),
        new Link(PRODUCER, 1), new Link(PRODUCER, 2), new Link(PRODUCER, 3));

    static Link between(int one, int other) {
        return new Link(Math.min(one, other), Math.max(one, other));
    }

    static List<Link> toOtherBrokers(int id) {
        return BROKERS.stream().filter(other -> other != id).map(other -> between(id, other)).toList();
    }

    boolean isFromClient() {
        return first == PRODUCER || first == CONSUMER;
    }

    /** Returns the key of its part in the picture. */
    String key() {
        return "link " + first + " " + second;
    }

    String inWords() {
        var ends = isFromClient() ? NodeIds.inWords(first) + " and broker " + second : Words.brokers(List.of(first, second));
        return "the link between " + ends;
    }
}
