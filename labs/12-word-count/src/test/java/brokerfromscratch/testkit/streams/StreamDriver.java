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
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.apache.kafka.streams.KeyValue;
import org.apache.kafka.streams.StreamsConfig;
import org.apache.kafka.streams.Topology;
import org.apache.kafka.streams.TopologyDescription;
import org.apache.kafka.streams.TopologyTestDriver;
import org.apache.kafka.streams.errors.StreamsException;
import org.apache.kafka.streams.errors.TopologyException;
import org.apache.kafka.streams.processor.StateStore;
import org.apache.kafka.streams.processor.internals.InternalTopologyBuilder;
import org.apache.kafka.streams.processor.internals.ProcessorNode;
import org.apache.kafka.streams.processor.internals.ProcessorTopology;
import org.apache.kafka.streams.state.internals.MemoryLRUCache;
import org.apache.kafka.streams.state.internals.TimeOrderedKeyValueBuffer;
import org.apache.kafka.streams.state.internals.WrappedStateStore;
import wordcount.WordCountApplication;

/** Runs a topology of Kafka Streams without a broker, on Kafka's own driver for tests. Each topic has one partition. */
public final class StreamDriver implements AutoCloseable {
    private static final Pattern CAST = Pattern.compile("class (\\S+) cannot be cast to class (\\S+)");
    private static final Pattern NOT_TEXT = Pattern.compile("[\\x00-\\x08\\ufffd]");
    private static final String WINDOWED_KEY = "the key is still the Windowed that windowedBy has made: the old key and its "
            + "window. toStream((key, value) -> ...) can turn it into a String.";

    private final Map<String, List<KeyValue<byte[], byte[]>>> written = new HashMap<>();
    private final List<TopologyDescription.Node> nodes;
    private final Path folder;
    private final TopologyTestDriver driver;
    private String storeRequirement = "";               // empty for that of the check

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
        } catch (NoClassDefFoundError e) {
            expect("the kind of a store", "one in RocksDB").toSatisfy(!String.valueOf(e.getMessage()).contains("rocksdb"),
                    "one in memory", "Persistent and versioned stores need RocksDB, which the labs do not download. With "
                            + "Materialized.as(name), a store is in memory here, and its changelog restores it.");
            throw e;
        }
    }

    /** Names the requirement that is broken if a store cannot serialize a key or a value. */
    public StreamDriver storesMust(String requirement) {
        storeRequirement = requirement;
        return this;
    }

    /** Sends one record, and returns when all steps have processed it. */
    public StreamDriver send(String topic, String key, String value, Instant timestamp) {
        try {
            driver.createInputTopic(topic, new StringSerializer(), new StringSerializer()).pipeInput(key, value, timestamp);
            return this;
        } catch (IllegalArgumentException e) {
            throw new CheckFailure("steps that read " + topic, "one", "none", "The input of the program is in this topic.");
        } catch (StreamsException e) {
            Throwable cause = e;
            var isForRepartition = false;
            while (cause.getCause() != null) {
                isForRepartition |= String.valueOf(cause.getMessage()).contains("-repartition");
                cause = cause.getCause();
            }
            if (cause instanceof ClassCastException) {
                expectRightType(cause, isForRepartition);
            }
            throw cause instanceof RuntimeException own ? own : e;          // its stack trace has the learner's line
        }
    }

    /** Fails if the cast is that of a serializer, or of a step that gets a list. Other casts are the program's own. */
    private void expectRightType(Throwable failure, boolean isForRepartition) {
        var cast = CAST.matcher(String.valueOf(failure.getMessage()));
        if (cast.find()) {
            var found = cast.group(1);
            var isInSerializer = failure.getStackTrace().length > 0
                    && failure.getStackTrace()[0].getClassName().endsWith("Serializer");
            var isInStore = Stream.of(failure.getStackTrace()).anyMatch(call -> call.getClassName().endsWith(".StateSerdes"));
            expect("the type of a key or value for " + (isInStore ? "a store" : "a topic or a step"), found)
                    .mustIf(isInStore, storeRequirement)
                    .ifSo(found.contains("List"), "a value is a list. flatMapValues makes a record of each element.")
                    .ifSo(found.endsWith("Windowed"), WINDOWED_KEY)
                    .ifSo(isForRepartition, "the record goes to a repartition topic, which repartition() adds, and so does "
                            + "grouping or joining by a new key. If the key is already the right one, you need no such topic.")
                    .toSatisfy(!isInSerializer && !found.contains("List") && !found.endsWith("Windowed"), cast.group(2),
                            "Each key and value needs a serde for its type, and the settings name serdes for strings. A store "
                                    + "gets another one with withValueSerde(...), groupBy with Grouped.with(...), and a topic "
                                    + "with Produced.with(...).");
        }
    }

    /** Returns all records so far of a topic whose values must be text. */
    public StreamOutput texts(String topic) {
        return output(topic, value -> text("a value in " + topic, value, false));
    }

    /** Returns all records so far of a topic whose values must be Longs. */
    public StreamOutput longs(String topic) {
        return output(topic, value -> {
            expect("bytes of a value in " + topic, value.length)
                    .ifSo(new String(value, StandardCharsets.UTF_8).matches("\\d+"), "the number is written as text.")
                    .toBe(Long.BYTES, "The values of this topic are Longs, and a Long has 8 bytes.");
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
                    "The results belong in this topic. A chain writes to the topic that its last call, to(...), names.");
        }
        var records = bytes(topic).stream().map(record -> KeyValue.pair(
                record.key == null ? null : text("a key in " + topic, record.key, true),
                record.value == null ? null : values.apply(record.value))).toList();
        return new StreamOutput(topic, records, sinks.stream().anyMatch(this::holdsBack));
    }

    private static String text(String what, byte[] bytes, boolean isKey) {
        var text = new String(bytes, StandardCharsets.UTF_8);
        var endsWithTime = bytes.length > Long.BYTES && ByteBuffer.wrap(bytes).getShort(bytes.length - Long.BYTES) == 0;
        expect(what, text).ifSo(isKey && endsWithTime, WINDOWED_KEY)
                .toSatisfy(!NOT_TEXT.matcher(text).find(), "a String", "The readers of this topic expect text.");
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

    /** Fails unless each store of a program has a changelog that keeps its rows. A description does not tell that. */
    public static void expectChangelogs(Topology program) {
        var builder = (InternalTopologyBuilder) field(Topology.class, program, "internalTopologyBuilder");
        var without = builder.stateStores().entrySet().stream().filter(store -> !store.getValue().loggingEnabled())
                .map(Map.Entry::getKey).sorted().toList();
        expect("the stores without a changelog", without).toBe(List.of(), "The next instance restores a store from its "
                + "changelog, and without one, it begins empty. A store has one unless withLoggingDisabled() is called.");
        new TreeMap<>(builder.stateStores()).forEach((name, store) -> {
            var policy = store.logConfig().getOrDefault("cleanup.policy", "compact");
            var deletes = policy.contains("delete") || store.isWindowStore();
            var keptMs = Long.parseLong(store.logConfig().getOrDefault("retention.ms", store.isWindowStore() ? "-1" : "0"));
            var losesRows = deletes && keptMs >= 0 && (!store.isWindowStore() || keptMs < store.retentionPeriod());
            expect("the settings for the changelog of " + name, new TreeMap<>(store.logConfig())).toSatisfy(!losesRows,
                    "none that delete a row of the store", "The broker deletes records by their age, even if they are the last "
                            + "ones of their keys. Such a row is missing after the next restore.");
        });
    }

    /** Fails if a store, or the buffer of a {@code suppress}, has a maximum size. Filling it would take too long. */
    public void expectNoLimits() {
        var limited = new TreeSet<String>();
        driver.getAllStateStores().forEach((name, store) -> limited.addAll(forgetsRows(store) ? Set.of(name) : Set.of()));
        for (var node : ((ProcessorTopology) field(TopologyTestDriver.class, driver, "processorTopology")).processors()) {
            var step = field(ProcessorNode.class, node, "processor");
            if (step != null && step.getClass().getSimpleName().equals("KTableSuppressProcessor") && Stream.of("maxRecords",
                    "maxBytes").anyMatch(limit -> (long) field(step.getClass(), step, limit) < Long.MAX_VALUE)) {
                limited.addAll(node.stateStores);
            }
        }
        expect("the stores with a maximum size", limited).toSatisfy(limited.isEmpty(), "none",
                "Any number of keys can arrive. A full lruMap forgets rows, and a full buffer emits early or stops the program.");
    }

    private static boolean forgetsRows(StateStore store) {
        return store instanceof WrappedStateStore<?, ?, ?> outer ? forgetsRows(outer.wrapped()) : store instanceof MemoryLRUCache;
    }

    private static Object field(Class<?> type, Object object, String name) {
        try {
            var field = type.getDeclaredField(name);
            field.setAccessible(true);
            return field.get(object);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("broken invariant: in this version of Kafka, " + type + " has a field " + name, e);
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
