package brokerfromscratch.playground.replication;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The settings of a game. They never change during a game; with another one, the same moves are played from the start. */
record ClusterSetup(List<String> values) {
    /** What a careful team chooses. */
    static final ClusterSetup SAFE = new ClusterSetup(List.of("3", "all", "2", "on", "off", "off"));

    /** A setting that the reader can change. */
    enum Option {
        REPLICAS("replicas", "replication.factor", "How many brokers keep a copy", "1", "2", "3"),
        ACKS("acks", "acks", "Who must have a record before it is acknowledged: the leader, or all in sync", "1", "all"),
        MINIMUM("min", "min.insync.replicas", "How many copies must be in sync", "1", "2", "3"),
        IDEMPOTENCE("idempotence", "enable.idempotence", "Brokers recognise a record that is sent again", "off", "on"),
        UNCLEAN("unclean", "unclean.leader.election.enable", "A broker that lacks records may lead", "off", "on"),
        FLUSH("flush", "flush.messages=1", "Each record is forced to disk immediately", "off", "on");

        final String key;
        final String inKafka;
        final String meaning;
        final List<String> choices;

        Option(String key, String inKafka, String meaning, String... choices) {
            this.key = key;
            this.inKafka = inKafka;
            this.meaning = meaning;
            this.choices = List.of(choices);
        }
    }

    static ClusterSetup of(Map<String, String> byKey) {
        return new ClusterSetup(Stream.of(Option.values()).map(option -> byKey.get(option.key)).toList());
    }

    Map<String, String> byKey() {
        var byKey = new TreeMap<String, String>();
        Stream.of(Option.values()).forEach(option -> byKey.put(option.key, get(option)));
        return byKey;
    }

    /** Returns how many brokers must be in sync. As in Kafka, these are never more than keep a copy. */
    int minimum() {
        return Math.min(number(Option.MINIMUM), number(Option.REPLICAS));
    }

    String minimumInWords() {
        return "`min.insync.replicas=" + get(Option.MINIMUM) + "`";
    }

    String get(Option option) {
        return values.get(option.ordinal());
    }

    int number(Option option) {
        return Integer.parseInt(get(option));
    }

    boolean isOn(Option option) {
        return get(option).equals("on");
    }

    boolean waitsForAll() {
        return get(Option.ACKS).equals("all");
    }

    /** Returns the three settings that always matter, and the others if they differ from {@link #SAFE}. */
    String inWords() {
        var copies = number(Option.REPLICAS) == 1 ? "1 copy" : get(Option.REPLICAS) + " copies";
        var parts = new ArrayList<>(List.of(copies, "acks=" + get(Option.ACKS), "min.insync.replicas=" + get(Option.MINIMUM)));
        if (!isOn(Option.IDEMPOTENCE)) {
            parts.add("no idempotence");
        }
        if (isOn(Option.UNCLEAN)) {
            parts.add("unclean elections");
        }
        if (isOn(Option.FLUSH)) {
            parts.add("flush.messages=1");
        }
        return String.join(" · ", parts);
    }

    /** As in Kafka's producer, idempotence needs {@code acks=all}. So a change of one of them may change the other. */
    ClusterSetup with(Option option, String value) {
        var changed = new ArrayList<>(values);
        changed.set(option.ordinal(), value);
        if (option == Option.ACKS && value.equals("1")) {
            changed.set(Option.IDEMPOTENCE.ordinal(), "off");
        } else if (option == Option.IDEMPOTENCE && value.equals("on")) {
            changed.set(Option.ACKS.ordinal(), "all");
        }
        return new ClusterSetup(List.copyOf(changed));
    }
}
