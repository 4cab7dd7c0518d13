package brokerfromscratch.testkit.streams;

import static brokerfromscratch.testkit.check.Expect.expect;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.apache.kafka.streams.KeyValue;

/**
 * The records that a program has written to a topic. A comparison that fails names the cause: nothing arrived, held back by
 * {@code suppress}, or a wrong key. The check's own explanation is for the differences that remain. A wrong type is reported
 * before, by {@link StreamDriver}.
 */
public final class StreamOutput {
    private final String topic;
    private final List<KeyValue<String, String>> records;
    private final boolean heldBack;
    private String ifNothing = "Does a step drop all records?";
    private String ifWrongKey = "Look at the last step that sets the key.";

    StreamOutput(String topic, List<KeyValue<String, String>> records, boolean heldBack) {
        this.topic = topic;
        this.records = List.copyOf(records);
        this.heldBack = heldBack;
    }

    /** Sets the advice for an empty topic. */
    public StreamOutput ifNothing(String advice) {
        ifNothing = advice;
        return this;
    }

    /** Sets the advice for other keys in place of the expected ones. */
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
    public void toHaveKeys(Set<String> expected, String otherwise) {
        expect("keys in " + topic, newest().keySet()).toBe(new TreeSet<>(expected), reason(expected, otherwise));
    }

    /** Fails unless these are the newest values, compared as text. */
    public void toEndWith(Map<String, ?> expected, String otherwise) {
        var texts = new TreeMap<String, String>();
        expected.forEach((key, value) -> texts.put(key, String.valueOf(value)));
        expect("the newest values in " + topic, newest()).toBe(texts, reason(texts.keySet(), otherwise));
    }

    /** Fails unless the topic has exactly these {@link #lines}. */
    public void toBe(List<String> expected, String otherwise) {
        var keys = expected.stream().map(line -> line.split(" = ")[0]).collect(Collectors.toSet());
        expect("records in " + topic, lines()).toBe(expected, reason(keys, otherwise));
    }

    private String reason(Set<String> expectedKeys, String otherwise) {
        var keys = newest().keySet();
        if (keys.containsAll(expectedKeys)) {
            return otherwise;
        } else if (!expectedKeys.containsAll(keys)) {
            return "Wrong key. " + ifWrongKey;
        } else if (heldBack) {
            return "Held back by suppress. A result that is expected now is still in its buffer. It leaves only when a record "
                    + "with a later timestamp arrives, not when time passes.";
        }
        return keys.isEmpty() ? "Nothing arrived. " + ifNothing : otherwise;
    }
}
