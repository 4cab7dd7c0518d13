package brokerfromscratch.playground.replication;

import java.util.List;

/**
 * A request or response that concerns records.
 *
 * @param letters of these records
 */
record Message(Type type, int from, int to, List<String> letters) {
    enum Type {
        /** A record that the producer is about to write to its connection. */
        LEAVING,
        RECORD, COPY,
        /** A follower's first fetch after a copy, from which the leader learns that the copy has arrived. */
        FETCH,
        ACKNOWLEDGEMENT, ERROR,
        /** Records for the consumer. */
        DELIVERY
    }

    Link link() {
        return Link.between(from, to);
    }

    /** Returns the key of its part in the picture. */
    String key() {
        return "message " + from + " " + to + " " + label();
    }

    String label() {
        var records = letters.get(0) + (letters.size() > 1 ? "…" : "");
        return switch (type) {
            case LEAVING, RECORD, DELIVERY -> records;
            case COPY -> "copy " + records;
            case FETCH -> "has " + records;
            case ACKNOWLEDGEMENT -> "ack " + records;
            case ERROR -> "error";
        };
    }

    String inWords() {
        var records = letters.size() > 1 ? letters.size() + " records" : "`" + letters.get(0) + "`";
        return switch (type) {
            case LEAVING, RECORD, DELIVERY -> (letters.size() > 1 ? "" : "the record ") + records + " for " + NodeIds.inWords(to);
            case COPY -> "the copy of " + records + " for broker " + to;
            case FETCH -> "the fetch with which broker " + from + " confirms " + records;
            case ACKNOWLEDGEMENT -> "the acknowledgement of " + records;
            case ERROR -> "the error response to " + records;
        };
    }

    /** Returns the words without backticks. */
    String plain() {
        return inWords().replace("`", "");
    }
}
