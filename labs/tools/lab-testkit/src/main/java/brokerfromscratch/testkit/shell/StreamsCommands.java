package brokerfromscratch.testkit.shell;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.StoreQueryParameters;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.StreamsConfig;
import org.apache.kafka.streams.Topology;
import org.apache.kafka.streams.TopologyDescription;
import org.apache.kafka.streams.errors.InvalidStateStoreException;
import org.apache.kafka.streams.state.KeyValueIterator;
import org.apache.kafka.streams.state.QueryableStoreTypes;

/** The commands of JShell that run a topology in Kafka Streams, and look into its stores. */
public final class StreamsCommands {
    private static final Map<String, Object> CHANGED_DEFAULTS = Map.of(
        "default.key.serde", Serdes.StringSerde.class,
        "default.value.serde", Serdes.StringSerde.class,
        "dsl.store.suppliers.class", MemoryStores.class,
        "statestore.cache.max.bytes", 0,
        "commit.interval.ms", 100,
        // Streams looks for closed windows when a record arrives, but by default at most once a second.
        StreamsConfig.InternalConfig.EMIT_INTERVAL_MS_KSTREAMS_OUTER_JOIN_SPURIOUS_RESULTS_FIX, 0L,
        StreamsConfig.InternalConfig.EMIT_INTERVAL_MS_KSTREAMS_WINDOWED_AGGREGATION, 0L,
        "windowstore.changelog.additional.retention.ms", MemoryStores.FOREVER.toMillis(),
        "session.timeout.ms", 10_000);                  // an instance that is closed stays in its group for this time
    /** The store in which a left or outer join of two streams keeps the records that have no partner yet. */
    private static final Pattern OUTER_JOIN_STORE =
        Pattern.compile("(KSTREAM-OUTERSHARED-\\d+|.*-(left|outer)-shared-join)-store");

    private StreamsCommands() {}

    /** Builds the topology, and runs it. */
    public static KafkaStreams streams(StreamsBuilder builder, String... settings) {
        return Command.call(() -> {
            var properties = new Properties();
            properties.putAll(Settings.parse(settings));
            return streams(builder.build(properties), settings);
        });
    }

    /**
     * Runs a topology, and waits until it has processed its input. Without an {@code application.id}, it gets a new one.
     * Each id has its own state, even if the topology has run before.
     */
    public static KafkaStreams streams(Topology topology, String... settings) {
        return Command.call(Needs.STREAMS, () -> start(topology, settings));
    }

    private static KafkaStreams start(Topology topology, String... settings) {
        if (StreamsConfig.EXACTLY_ONCE_V2.equals(Settings.parse(settings).get(StreamsConfig.PROCESSING_GUARANTEE_CONFIG))) {
            Needs.TRANSACTION.check();
        }
        var background = ShellCommands.background();
        var name = "app-" + (background.instances.size() + 1);
        var all = new HashMap<>(CHANGED_DEFAULTS);
        all.putAll(FaultCommands.linked().streamsSettings(unusedId(background.instances)));
        all.put("state.dir", all.get("state.dir") + "-" + name);            // two instances cannot share one
        var topics = new TopologyTopics(topology.describe());
        if (topics.hasPatterns()) {
            all.put("metadata.max.age.ms", StreamsInstance.LONGEST_INTERVAL_AWAITED_MS);       // to notice new topics
        }
        all.putAll(Settings.ofStreams(settings));
        if (background.instances.stream().anyMatch(other -> other.applicationId().equals(all.get("application.id")))) {
            Needs.STREAMS_WITH_SECOND_INSTANCE.check();
        }
        var config = new StreamsConfig(all);
        warnOfSharedJoin(topology, config.getString(StreamsConfig.APPLICATION_ID_CONFIG));
        Screen.sayOnce("unlike Kafka's defaults: stores in memory, no cache, frequent commits, strings"
            + (OwnBroker.isInUse() ? "" : "; see help(\"defaults\")"));
        topics.createMissing();
        topics.explainUnnamed();
        var instance = background.own(new StreamsInstance(topology, config, background.events), StreamsInstance::close);
        instance.streams().start();
        background.instances.add(instance);
        background.report();
        return instance.streams();
    }

    /** Returns app-1, app-2 and so on. It skips ids that were chosen explicitly, because those already have state. */
    private static String unusedId(List<StreamsInstance> instances) {
        var used = instances.stream().map(StreamsInstance::applicationId).toList();
        return Stream.iterate(instances.size() + 1, number -> number + 1).map(number -> "app-" + number)
            .filter(id -> !used.contains(id)).findFirst().orElseThrow();
    }

    /** A left or outer join of two streams keeps its stream time in its processors' supplier, which all copies share. */
    private static void warnOfSharedJoin(Topology topology, String id) {
        var others = ShellCommands.background().instances.stream()
            .filter(other -> other.topology() == topology && !other.hasEnded() && hasLeftOrOuterStreamJoin(other.description()))
            .map(StreamsInstance::applicationId).filter(other -> !other.equals(id)).distinct().toList();
        if (!others.isEmpty()) {
            Screen.say("warning: %s shares the stream time of a left or outer join with %s", id, Screen.list(others));
            Screen.say("  Each may lose an unmatched record, or report null for one that has a match.");
            Screen.say("  To avoid that, build the topology again with a new StreamsBuilder.");
        }
    }

    /** Recognizes such a join by its store, because Kafka chooses the ending of that name even for a named join. */
    static boolean hasLeftOrOuterStreamJoin(TopologyDescription description) {
        return storeNames(description).stream().anyMatch(OUTER_JOIN_STORE.asMatchPredicate());
    }

    /** Prints the contents of each store of an instance that {@code streams(...)} has returned. */
    public static void stores(KafkaStreams app) {
        Command.run(() -> printStores(app));
    }

    private static void printStores(KafkaStreams app) {
        var instance = ShellCommands.background().instances.stream().filter(each -> each.streams() == app).findFirst()
            .orElseThrow(() -> new IllegalArgumentException("streams(...) has not started this instance on this cluster"));
        ShellCommands.background().report();
        var names = storeNames(instance.description());
        if (app.state() != KafkaStreams.State.RUNNING) {
            Screen.say("the stores cannot be read, because this instance is in the state %s", app.state());
        } else if (names.isEmpty()) {
            Screen.say("this topology has no store; a table gets one with Materialized.as(\"name\")");
        } else {
            names.forEach(name -> print(app, name));
            explainMissingPartitions(instance);
        }
    }

    private static List<String> storeNames(TopologyDescription description) {
        var ofTasks = description.subtopologies().stream().flatMap(part -> part.nodes().stream())
            .filter(TopologyDescription.Processor.class::isInstance).map(TopologyDescription.Processor.class::cast);
        return Stream.concat(ofTasks, description.globalStores().stream().map(TopologyDescription.GlobalStore::processor))
            .flatMap(processor -> processor.stores().stream()).distinct().sorted().toList();
    }

    private static void explainMissingPartitions(StreamsInstance instance) {
        if (ClusterView.healthy().isEmpty()) {
            return;
        }
        var own = instance.partitionsOfThreads().stream().flatMap(Set::stream).toList();
        var others = own.stream().map(TopicPartition::topic).distinct().sorted()
            .flatMap(topic -> ClusterView.namesOfPartitions(topic).stream()).filter(each -> !own.contains(each)).toList();
        if (!others.isEmpty()) {
            Screen.say("the keys of %s are not shown: an instance answers only for its own active tasks", Screen.list(others));
        }
    }

    /** A store does not tell its kind, so this tries each one. */
    private static void print(KafkaStreams app, String name) {
        List<Supplier<KeyValueIterator<?, ?>>> kinds = List.of(
            () -> app.store(StoreQueryParameters.fromNameAndType(name, QueryableStoreTypes.keyValueStore())).all(),
            () -> app.store(StoreQueryParameters.fromNameAndType(name, QueryableStoreTypes.windowStore())).all(),
            () -> app.store(StoreQueryParameters.fromNameAndType(name, QueryableStoreTypes.sessionStore())).fetch(null, null));
        for (var kind : kinds) {
            try (var entries = kind.get()) {
                Screen.say("store %s%s", name, entries.hasNext() ? "" : " is empty in this instance");
                entries.forEachRemaining(each ->
                    Screen.say("  %s = %s", RecordWords.field(each.key), RecordWords.field(each.value)));
                return;
            } catch (InvalidStateStoreException otherKind) {
                // try the next one
            }
        }
        Screen.say("store %s is in another instance, or of a kind that cannot be queried", name);
    }
}
