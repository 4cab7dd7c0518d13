package brokerfromscratch.lab.check;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** Explains what javac reports about the types of Kafka Streams. */
final class StreamTypes {
    /** The first pattern that is found in a message decides. */
    private static final List<Map.Entry<String, String>> ADVICE = List.of(
        Map.entry("method (to|foreach|peek|print|map|flatMap|flatMapValues|selectKey|groupByKey)\\(.*location:.*\\bKTable<",
            "This is a KTable, and only a KStream has this method. Call toStream() first: it returns the changes of the table."),
        Map.entry("method (count|aggregate|reduce|windowedBy)\\(.*location:.*\\bKStream<",
            "A KStream must be grouped first. Call groupByKey(), or groupBy(...) for another key."),
        Map.entry("method (toStream|suppress)\\(.*location:.*\\bKStream<",
            "This is already a KStream. Only a KTable has suppress(...) and toStream(), in that order."),
        Map.entry("method (to|toStream|suppress|mapValues|filter)\\(.*location:.*\\b(KGroupedStream|TimeWindowedKStream)<",
            "The records are grouped but not yet combined. Call count(...) or aggregate(...), which return a KTable."),
        Map.entry("void cannot be converted to \\S*\\bK(Stream|Table)<",
            "to(...) ends a chain and returns nothing. Keep the stream or table in a variable and continue in a new statement."),
        Map.entry("for (join|leftJoin)\\(\\S*\\bKStream<.*KTable",
            "To look up each record in a KTable, call the method on the KStream: stream.leftJoin(table, (value, row) -> ...)."),
        Map.entry("\\bKTable<\\S* (cannot be converted|conforms) to \\S*\\bKStream<",
            "This is a KTable, but a KStream is needed. toStream() returns the changes of a table."),
        Map.entry("\\bKStream<\\S* (cannot be converted|conforms) to \\S*\\bKTable<",
            "This is a KStream, but a KTable is needed. Use the result of count(...) or aggregate(...), before toStream()."),
        Map.entry("Serde<\\S* cannot be converted to \\S*Serde<(java.lang.)?Object>|KeyValueStore<.*WindowStore<",
            "Materialized needs its three types here: Materialized.<Key, Value, KeyValueStore<Bytes, byte[]>>as(name). "
                + "After windowedBy, the third is WindowStore<Bytes, byte[]>."),
        Map.entry("Produced<.*Windowed<|Windowed<\\S* cannot be converted to (java.lang.)?String",
            "After windowedBy, the key is a Windowed: the old key and its window. toStream((key, value) -> ...) can change it."),
        Map.entry("Object cannot be converted to (java.lang.)?String|location: variable \\w+ of type (java.lang.)?Object",
            "The compiler may not know the key and value types. Specify them: builder.<String, String>stream(...)."));

    private StreamTypes() {}

    /** Returns advice for a message of javac, if its source file uses Kafka Streams and the message is a known one. */
    static Optional<String> advice(String message, String source) {
        return ADVICE.stream().filter(entry -> source.contains("org.apache.kafka.streams"))
            .filter(entry -> Pattern.compile(entry.getKey(), Pattern.DOTALL).matcher(message).find())
            .map(Map.Entry::getValue).findFirst();
    }
}
