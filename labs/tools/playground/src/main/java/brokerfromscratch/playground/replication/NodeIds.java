package brokerfromscratch.playground.replication;

import java.util.List;

/** The numbers of the machines. A broker has its {@code node.id}, and a client has a negative number. */
final class NodeIds {
    static final List<Integer> BROKERS = List.of(1, 2, 3);
    /** No broker. As in Kafka, the same number also stands for no epoch. */
    static final int NONE = -1;
    static final int PRODUCER = -2;
    static final int CONSUMER = -3;

    private NodeIds() {}

    static String inWords(int id) {
        return switch (id) {
            case PRODUCER -> "the producer";
            case CONSUMER -> "the consumer";
            default -> "broker " + id;
        };
    }
}
