package brokerfromscratch.testkit.shell;

import brokerfromscratch.brokers.admin.DirectRequests;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.OffsetFetchRequestData;
import org.apache.kafka.common.message.OffsetFetchResponseData;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.StreamsConfig;
import org.apache.kafka.streams.ThreadMetadata;
import org.apache.kafka.streams.Topology;
import org.apache.kafka.streams.TopologyDescription;
import org.apache.kafka.streams.errors.StreamsUncaughtExceptionHandler.StreamThreadExceptionResponse;

/** A running topology. It reports its failures, and the records that Kafka Streams drops without an exception. */
final class StreamsInstance {
    /** Commands wait for commits and new metadata. With a longer interval, you want to see what happens before them. */
    static final long LONGEST_INTERVAL_AWAITED_MS = 1_000;
    private static final int OFFSET_FETCH_VERSION = 5;

    private final Topology topology;
    private final TopologyTopics topics;
    private final GlobalTableProgress globalTables = new GlobalTableProgress();
    private final KafkaStreams streams;
    private final String applicationId;
    private final long commitIntervalMs;
    private final long metadataMaxAgeMs;
    private final Events events;
    private long reportedDrops;
    private boolean isRareCommitExplained;

    StreamsInstance(Topology topology, StreamsConfig config, Events events) {
        this.topology = topology;
        this.topics = new TopologyTopics(topology.describe());
        this.applicationId = config.getString("application.id");
        this.commitIntervalMs = config.getLong("commit.interval.ms");
        this.metadataMaxAgeMs = config.getLong("metadata.max.age.ms");
        this.events = events;
        try {
            var hasOwnClients = config.originals().containsKey(StreamsConfig.DEFAULT_CLIENT_SUPPLIER_CONFIG);
            streams = new KafkaStreams(TopologyCopy.of(topology, applicationId), config,
                hasOwnClients ? config.getKafkaClientSupplier() : globalTables);
        } catch (NoClassDefFoundError e) {
            if (String.valueOf(e.getMessage()).toLowerCase(Locale.ROOT).contains("rocksdb")) {
                throw new IllegalArgumentException("RocksDB is not downloaded; use Stores.inMemoryKeyValueStore and the like");
            }
            throw e;
        }
        streams.setUncaughtExceptionHandler(thrown -> {
            events.add(applicationId + " ends with " + Warnings.inWords(thrown));
            Warnings.markReported(thrown);
            return StreamThreadExceptionResponse.SHUTDOWN_CLIENT;           // Kafka's default
        });
    }

    Topology topology() {
        return topology;
    }

    /** Describes what this instance runs. Its builder may have added to {@link #topology} since the instance started. */
    TopologyDescription description() {
        return topics.description();
    }

    KafkaStreams streams() {
        return streams;
    }

    String applicationId() {
        return applicationId;
    }

    boolean hasEnded() {
        return !streams.state().isRunningOrRebalancing();
    }

    /** Returns the input partitions of each thread's active tasks. */
    List<Set<TopicPartition>> partitionsOfThreads() {
        return streams.metadataForLocalThreads().stream().map(ThreadMetadata::activeTasks)
            .map(tasks -> tasks.stream().flatMap(task -> task.topicPartitions().stream()).collect(Collectors.toSet())).toList();
    }

    /** Returns the topics that match its patterns, if it notices new ones soon enough to wait for that. */
    List<String> topicsToDiscover() {
        return metadataMaxAgeMs > LONGEST_INTERVAL_AWAITED_MS ? List.of() : topics.matchingPatterns();
    }

    /** Waits until the instance has processed all its input, or has ended. */
    void awaitIdle() {
        Wait.upTo(Wait.LIMIT, this::missing);
        if (streams.state() != KafkaStreams.State.RUNNING) {
            return;
        }
        if (commitIntervalMs > LONGEST_INTERVAL_AWAITED_MS && !isRareCommitExplained) {
            isRareCommitExplained = true;
            Screen.say("%s commits rarely, so commands do not wait for it; watch(seconds) lets time pass", applicationId);
        }
        var drops = streams.metrics().values().stream().filter(each -> each.metricName().name().equals("dropped-records-total"))
            .mapToLong(each -> ((Number) each.metricValue()).longValue()).sum();
        if (drops > reportedDrops) {
            events.add("%s drops %s; warnings() has the reason"
                .formatted(applicationId, Screen.count(drops - reportedDrops, "record")));
        }
        reportedDrops = drops;
    }

    private Optional<String> missing() throws IOException {
        return switch (streams.state()) {
            case CREATED, REBALANCING -> Optional.of(applicationId + " to get its tasks, and restore their stores");
            case RUNNING -> Wait.unless(areTasksIdle() && globalTables.hasNoLag(), applicationId + " to process its input");
            case PENDING_SHUTDOWN, NOT_RUNNING, PENDING_ERROR, ERROR -> Optional.empty();
        };
    }

    private boolean areTasksIdle() throws IOException {
        if (commitIntervalMs > LONGEST_INTERVAL_AWAITED_MS || !topics.hasInputForTasks()) {
            return true;
        }
        if (OwnBroker.isInUse()) {
            return hasCommittedAllInput();
        }
        try {
            FaultCommands.linked().awaitNoLag(applicationId, Duration.ZERO);
            return true;
        } catch (AssertionError lag) {
            return false;
        }
    }

    /** The small broker can't be asked all that awaitNoLag asks. It has no markers, so the offsets alone are enough. */
    private boolean hasCommittedAllInput() throws IOException {
        var request = new OffsetFetchRequestData().setGroupId(applicationId).setTopics(null);
        var coordinator = FaultCommands.linked().coordinator(applicationId);
        var response = ClusterView.direct().ask(coordinator, OFFSET_FETCH_VERSION, request);
        var committed = new HashMap<TopicPartition, Long>();
        ((OffsetFetchResponseData) DirectRequests.withoutErrors(response)).topics().forEach(topic -> topic.partitions()
            .forEach(each -> committed.put(new TopicPartition(topic.name(), each.partitionIndex()), each.committedOffset())));
        return partitionsOfThreads().stream().flatMap(Set::stream).allMatch(partition ->
            ClusterView.offsets(partition).filter(log -> log.end() <= committed.getOrDefault(partition, 0L)).isPresent());
    }

    void close() {
        Wait.during(applicationId + " to close", () -> streams.close(Wait.LIMIT));
    }
}
