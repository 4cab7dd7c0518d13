package brokerfromscratch.playground.groups;

import brokerfromscratch.playground.game.Words;
import java.util.List;
import org.apache.kafka.common.utils.Utils;

/** A record in the topic. Its name is the first letter of its key, and its number among the records of that key: {@code a2}. */
record Reading(String name, int partition, int offset) {
    /** What the containers hold. With three partitions, the first and the last key share one; a fourth moves both. */
    static final List<String> KEYS = List.of("apples", "beef", "cherries", "dates");
    private static final int MOST_NAMED = 3;

    /** Returns the names between backticks, for a sentence; or their number, if they are many. */
    static String inWords(List<Reading> records) {
        return records.size() > MOST_NAMED ? Words.counted(records.size(), "record") : Words.listed(records);
    }

    /** Returns the partition that Kafka's producer chooses for a key. */
    static int partitionOf(int key, int partitions) {
        return Utils.toPositive(Utils.murmur2(Utils.utf8(KEYS.get(key)))) % partitions;
    }

    /** Returns the index in {@link #KEYS}. */
    int key() {
        return name.charAt(0) - 'a';
    }

    /** Returns true if both have the same key, and this one was sent first. */
    boolean precedes(Reading other) {
        return key() == other.key() && Integer.parseInt(name.substring(1)) < Integer.parseInt(other.name.substring(1));
    }

    @Override
    public String toString() {
        return "`" + name + "`";
    }
}
