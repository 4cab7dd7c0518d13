package brokerfromscratch.testkit.streams;

import static brokerfromscratch.testkit.check.Expect.expect;

import brokerfromscratch.testkit.check.CheckFailure;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.apache.kafka.streams.KeyValue;
import org.apache.kafka.streams.StreamsConfig;
import org.apache.kafka.streams.Topology;
import org.apache.kafka.streams.TopologyDescription;
import org.apache.kafka.streams.TopologyTestDriver;
import org.apache.kafka.streams.errors.StreamsException;
import org.apache.kafka.streams.errors.TopologyException;
import org.apache.kafka.streams.processor.internals.InternalTopologyBuilder;
import org.apache.kafka.streams.state.internals.TimeOrderedKeyValueBuffer;
import wordcount.WordCountApplication;

/** Runs a topology of Kafka Streams without a broker, on Kafka's own driver for tests. Each topic has one partition. */
public final class StreamDriver implements AutoCloseable {
    private static final Pattern CAST = Pattern.compile("class (\\S+) cannot be cast to class (\\S+)");
    private static final Pattern NOT_TEXT = Pattern.compile("[\\x00-\\x08\\ufffd]");
    private static final String WINDOWED_KEY = "After windowedBy, the key is a Windowed: the old key and its window. "
            + "toStream((key, value) -> ...) can turn it into a String.";

    private final Map<String, List<KeyValue<byte[], byte[]>>> written = new HashMap<>();
    private final List<TopologyDescription.Node> nodes;
    private final Path folder;
    private final TopologyTestDriver driver;

    /** Starts the topology with serdes for strings, and with stores in memory. */
    public StreamDriver(String applicationId, Topology topology) {
        nodes = topology.describe().subtopologies().stream().flatMap(part -> part.nodes().stream()).toList();
        try {
            folder = Files.createTempDirectory(applicationId);
            var settings = WordCountApplication.settings("no-broker:9092", folder);
            settings.put(StreamsConfig.APPLICATION_ID_CONFIG, applicationId);
            driver = new TopologyTestDriver(topology, settings);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (TopologyException e) {
            throw new CheckFailure("the topology", "steps that Kafka Streams can run", e.getMessage(),
                    "Kafka Streams rejected the topology before the first record.");
        }
    }

    /** Sends one record, and returns when all steps have processed it. */
    public StreamDriver send(String topic, String key, String value, Instant timestamp) {
        try {
            driver.createInputTopic(topic, new StringSerializer(), new StringSerializer()).pipeInput(key, value, timestamp);
            return this;
        } catch (IllegalArgumentException e) {
            throw new CheckFailure("the source topic", topic, "another one, or none",
                    "Nothing arrived, because no step reads " + topic + ". Begin with builder.stream(...) for this topic.");
        } catch (StreamsException e) {
            Throwable cause = e;
            while (cause.getCause() != null) {
                cause = cause.getCause();
            }
            if (cause instanceof ClassCastException) {
                throw wrongType(String.valueOf(cause.getMessage()));
            }
            throw cause instanceof RuntimeException own ? own : e;          // its stack trace has the learner's line
        }
    }

    private static CheckFailure wrongType(String message) {
        var cast = CAST.matcher(message);
        var isKnown = cast.find();
        var found = isKnown ? cast.group(1) : message;
        var advice = found.contains("List") ? "A record has a list as its value. Use flatMapValues: it makes one record of each."
                : found.endsWith("Windowed") ? WINDOWED_KEY
                : "The settings name serdes for strings. After a step that changes a type, name the new one: for a store with "
                        + "withValueSerde(...), for groupBy with Grouped.with(...), for a topic with Produced.with(...). "
                        + "If the topic needs text, call mapValues first.";
        return new CheckFailure("a key or value for a topic or a store", isKnown ? cast.group(2) : "the type of its serde", found,
                "Wrong type. " + advice);
    }

    /** Returns all records so far of a topic whose values must be text. */
    public StreamOutput texts(String topic) {
        return output(topic, value -> text("a value in " + topic, value, "Turn the value into a String with mapValues."));
    }

    /** Returns all records so far of a topic whose values must be Longs. */
    public StreamOutput longs(String topic) {
        return output(topic, value -> {
            expect("bytes of a value in " + topic, value.length).toBe(Long.BYTES,
                    "Wrong type. A Long has 8 bytes. Is the number turned into a text on its way?");
            return String.valueOf(ByteBuffer.wrap(value).getLong());
        });
    }

    /** Returns all records so far of a topic, for a check that looks only at the keys. */
    public StreamOutput keys(String topic) {
        return output(topic, value -> "");
    }

    private StreamOutput output(String topic, Function<byte[], String> values) {
        var sinks = nodes.stream().filter(node -> node instanceof TopologyDescription.Sink sink
                && (sink.topic() == null || sink.topic().equals(topic))).toList();       // null: chosen for each record
        if (sinks.isEmpty()) {
            throw new CheckFailure("steps that write to " + topic, "one", "none",
                    "Nothing is written to the output topic. End the chain with to(...) for this topic.");
        }
        var records = bytes(topic).stream().map(record -> KeyValue.pair(
                record.key == null ? null : text("a key in " + topic, record.key, WINDOWED_KEY),
                record.value == null ? null : values.apply(record.value))).toList();
        return new StreamOutput(topic, records, sinks.stream().anyMatch(this::holdsBack));
    }

    private static String text(String what, byte[] bytes, String advice) {
        var text = new String(bytes, StandardCharsets.UTF_8);
        expect(what, text).toSatisfy(!NOT_TEXT.matcher(text).find(), "a String", "Wrong type. " + advice);
        return text;
    }

    /** Returns true if this node, or one before it, is a {@code suppress} with records in its buffer. */
    private boolean holdsBack(TopologyDescription.Node node) {
        return node instanceof TopologyDescription.Processor step && step.stores().stream().map(driver.getAllStateStores()::get)
                .anyMatch(store -> store instanceof TimeOrderedKeyValueBuffer<?, ?, ?> buffer && buffer.numRecords() > 0)
                || node.predecessors().stream().anyMatch(this::holdsBack);
    }

    /** Returns all records so far of any topic, also of a changelog. */
    public List<KeyValue<byte[], byte[]>> bytes(String topic) {
        var all = written.computeIfAbsent(topic, none -> new ArrayList<>());
        var bytes = new ByteArrayDeserializer();
        all.addAll(driver.createOutputTopic(topic, bytes, bytes).readKeyValuesToList());
        return List.copyOf(all);
    }

    /** Returns the names of the topics that have got records from the program. */
    public Set<String> topics() {
        return new TreeSet<>(driver.producedTopicNames());
    }

    /** Fails unless each store of a program has a changelog. Kafka's description of a topology does not tell that. */
    public static void expectChangelogs(Topology program) {
        try {
            var field = Topology.class.getDeclaredField("internalTopologyBuilder");
            field.setAccessible(true);
            var without = ((InternalTopologyBuilder) field.get(program)).stateStores().entrySet().stream()
                .filter(store -> !store.getValue().loggingEnabled()).map(Map.Entry::getKey).sorted().toList();
            expect("the stores without a changelog", without).toBe(List.of(), CheckFailure.FITS + "withLoggingDisabled(). "
                + "The next instance restores a store from its changelog, and without one, it begins empty.");
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("broken invariant: a topology of this version of Kafka has a builder", e);
        }
    }

    /** Returns the names of the state stores. */
    public Set<String> stores() {
        return new TreeSet<>(driver.getAllStateStores().keySet());
    }

    @Override
    public void close() {
        driver.close();
        folder.toFile().delete();           // the driver has emptied it
    }
}
