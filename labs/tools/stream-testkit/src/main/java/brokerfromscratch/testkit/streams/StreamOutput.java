package brokerfromscratch.testkit.streams;

import static brokerfromscratch.testkit.check.Expect.expect;

import brokerfromscratch.testkit.check.Expect;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.apache.kafka.streams.KeyValue;

/**
 * The records that a program has written to a topic. A comparison takes the facts that make the expected records right, and names
 * a cause only if the records fit it. A wrong type is reported before, by {@link StreamDriver}.
 */
public final class StreamOutput {
    private final String topic;
    private final List<KeyValue<String, String>> records;
    private final boolean heldBack;
    private String cause;                   // null: no cause fits
    private String ifNothing;               // null: no advice
    private String ifWrongKey;              // null: no advice

    StreamOutput(String topic, List<KeyValue<String, String>> records, boolean heldBack) {
        this.topic = topic;
        this.records = List.copyOf(records);
        this.heldBack = heldBack;
    }

    /** Names a cause if the records fit it. The first cause that fits is shown. */
    public StreamOutput ifSo(Predicate<StreamOutput> fits, String cause) {
        this.cause = this.cause == null && fits.test(this) ? cause : this.cause;
        return this;
    }

    /** Names the cause for exactly these {@link #lines}. */
    public StreamOutput ifGot(List<String> wrong, String cause) {
        return ifSo(output -> lines().equals(wrong), cause);
    }

    /** Names the cause for exactly these newest values. */
    public StreamOutput ifGot(Map<String, ?> wrong, String cause) {
        return ifSo(output -> newest().equals(texts(wrong)), cause);
    }

    /** Sets the advice for an empty topic. It is shown if no other cause fits. */
    public StreamOutput ifNothing(String advice) {
        ifNothing = advice;
        return this;
    }

    /** Sets the advice for other keys in place of the expected ones. It is shown if no other cause fits. */
    public StreamOutput ifWrongKey(String advice) {
        ifWrongKey = advice;
        return this;
    }

    /** Returns all records as {@code key = value}, in their order. */
    public List<String> lines() {
        return records.stream().map(record -> record.key + " = " + record.value).toList();
    }

    /** Returns the newest value of each key. */
    public Map<String, String> newest() {
        var newest = new TreeMap<String, String>();
        records.forEach(record -> newest.put(String.valueOf(record.key), record.value));
        return newest;
    }

    /** Fails unless the topic has exactly these keys. */
    public void toHaveKeys(Set<String> expected, String facts) {
        withCauses("keys in " + topic, newest().keySet(), expected).toBe(new TreeSet<>(expected), facts);
    }

    /** Fails unless these are the newest values, compared as text. */
    public void toEndWith(Map<String, ?> expected, String facts) {
        withCauses("the newest values in " + topic, newest(), expected.keySet()).toBe(texts(expected), facts);
    }

    /** Fails unless the topic has exactly these {@link #lines}. */
    public void toBe(List<String> expected, String facts) {
        var keys = expected.stream().map(line -> line.split(" = ")[0]).collect(Collectors.toSet());
        withCauses("records in " + topic, lines(), keys).toBe(expected, facts);
    }

    private <T> Expect<T> withCauses(String what, T got, Set<String> expectedKeys) {
        var keys = newest().keySet();
        var hasWrongKey = !keys.containsAll(expectedKeys) && !expectedKeys.containsAll(keys);
        return expect(what, got).ifSo(heldBack && records.isEmpty(), "the results are held back by suppress. They leave its "
                + "buffer only when a record with a later timestamp arrives, not when time passes.").ifSo(cause != null, cause)
                .ifSo(ifWrongKey != null && hasWrongKey, "wrong key. " + ifWrongKey)
                .ifSo(ifNothing != null && records.isEmpty(), "nothing arrived. " + ifNothing);
    }

    private static Map<String, String> texts(Map<String, ?> values) {
        var texts = new TreeMap<String, String>();
        values.forEach((key, value) -> texts.put(key, String.valueOf(value)));
        return texts;
    }
}
