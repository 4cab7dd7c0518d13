package brokerfromscratch.testkit.shell;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Objects;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponsePartition;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;

/**
 * Records on their way. A producer retries for minutes, and then reports only a timeout. So this class observes the broker's
 * responses, and stops waiting when no retry can succeed before somebody repairs the cluster.
 */
final class Delivery {
    private static final String MIN_ISR = "min.insync.replicas";
    private static final String UNCLEAN = "unclean.leader.election.enable";
    /** Without a controller or a leader, no error comes. But acks=1 needs no controller, and an election may be under way. */
    private static final Duration SILENCE = Duration.ofSeconds(5);

    private final Producer<String, String> producer;
    private final List<ProducerRecord<String, String>> records;
    private final String topic;
    private final long startNanos = System.nanoTime();
    private volatile Errors lastError = Errors.NONE;

    /** @param records at least one, all for the same topic */
    Delivery(Producer<String, String> producer, List<ProducerRecord<String, String>> records) {
        this.producer = producer;
        this.records = records;
        this.topic = records.get(0).topic();
    }

    /**
     * Sends the records, and prints their offsets.
     *
     * @param ifUndecided gets the future outcome if the producer is still retrying; returns the last line of the timeout
     */
    void send(Function<CompletableFuture<String>, String> ifUndecided) {
        remarkOnSetting(records.get(0).value());
        var stopObserving = ClusterView.onError(ApiKeys.PRODUCE, clientId(), error -> lastError = error);
        try {
            var places = Wait.during("the metadata of " + topic, () -> records.stream().map(this::send).toList());
            var result = CompletableFuture.allOf(places.toArray(CompletableFuture<?>[]::new)).thenApply(all -> words(places));
            Wait.quietly(Wait.LIMIT, () -> Wait.unless(result.isDone() || isHopeless(),
                "the acknowledgement" + (lastError == Errors.NONE ? "" : "; the last answer was " + lastError.name())));
            if (!result.isDone()) {
                throw timeout(ifUndecided.apply(result.exceptionally(e -> Warnings.inWords(e.getCause()))));
            }
            Screen.say("%s", result.join());
        } catch (CompletionException e) {
            if (e.getCause() instanceof TimeoutException) {
                throw timeout("the producer reports: " + e.getCause().getMessage());
            }
            throw e.getCause() instanceof RuntimeException cause ? cause : e;
        } finally {
            stopObserving.run();
        }
    }

    private static void remarkOnSetting(String value) {
        if (Settings.looksLikeOne(value)) {
            Screen.say("\"%s\" is sent as the record's value, because produce takes no settings; see help(\"produce\")", value);
        }
    }

    private String clientId() {
        return producer.metrics().keySet().stream().map(metric -> metric.tags().get("client-id")).filter(Objects::nonNull)
            .findFirst().orElse("");
    }

    private CompletableFuture<RecordMetadata> send(ProducerRecord<String, String> record) {
        var result = new CompletableFuture<RecordMetadata>();
        producer.send(record, (place, failure) -> {
            if (failure == null) {
                result.complete(place);
            } else {
                result.completeExceptionally(failure);
            }
        });
        return result;
    }

    private String words(List<CompletableFuture<RecordMetadata>> places) {
        var offsets = places.stream().map(CompletableFuture::join).collect(
            Collectors.groupingBy(RecordMetadata::partition, TreeMap::new, Collectors.summarizingLong(RecordMetadata::offset)));
        return offsets.entrySet().stream().map(each -> words(topic + "-" + each.getKey(), each.getValue()))
            .collect(Collectors.joining(System.lineSeparator()));
    }

    private static String words(String partition, LongSummaryStatistics offsets) {
        if (offsets.getMax() < 0) {
            return "sent to " + partition + "; with acks=0, no acknowledgement comes";
        } else if (offsets.getCount() == 1) {
            return "acknowledged: " + partition + ", offset " + offsets.getMax();
        }
        return "acknowledged: " + partition + ", offsets " + offsets.getMin() + " to " + offsets.getMax();
    }

    private boolean isHopeless() {
        var isLate = System.nanoTime() - startNanos > SILENCE.toNanos();
        if (ClusterView.faults().isEmpty()) {
            return false;
        } else if (!ClusterView.hasMajority()) {
            return isLate;
        } else if (OwnBroker.isInUse()) {
            return false;                                   // it needs only a majority, and has none of the settings below
        }
        var healthy = ClusterView.healthy();
        var needed = lastError == Errors.NOT_ENOUGH_REPLICAS ? Integer.parseInt(setting(MIN_ISR)) : 1;
        return ClusterView.partitions(topic).stream().allMatch(each ->
            each.replicaNodes().stream().filter(healthy::contains).count() < needed
                || isLate && each.leaderId() < 0 && setting(UNCLEAN).equals("false"));
    }

    private String setting(String name) {
        return TopicCommands.valuesOf(topic).get(name);
    }

    private String state(MetadataResponsePartition partition) {
        if (partition.leaderId() < 0) {
            return "has no leader: no in-sync replica runs, and " + UNCLEAN + "=" + setting(UNCLEAN);
        }
        var fault = ClusterView.faultOf(partition.leaderId());
        if (fault.isPresent()) {
            return "has a leader that is " + fault.get();
        }
        var inSync = "has the in-sync replicas " + new TreeSet<>(partition.isrNodes());
        var isTooFew = partition.isrNodes().size() < Integer.parseInt(setting(MIN_ISR));
        return isTooFew ? inSync + "; acks=all needs " + MIN_ISR + "=" + setting(MIN_ISR) : inSync;
    }

    private TimeoutException timeout(String lastLine) {
        var lines = new ArrayList<>(List.of("the record is not acknowledged"));
        if (lastError != Errors.NONE) {
            lines.add("the broker answers " + lastError.name() + ", and a producer retries that until delivery.timeout.ms");
        }
        if (!OwnBroker.isInUse() && !ClusterView.healthy().isEmpty()) {
            ClusterView.partitions(topic).forEach(each -> lines.add(topic + "-" + each.partitionIndex() + " " + state(each)));
        }
        lines.addAll(ClusterView.faults());
        if (!ClusterView.hasMajority() && !ClusterView.healthy().isEmpty()) {
            lines.add(OwnBroker.isInUse() ? "one node of three is no majority"
                : "one broker of three cannot elect a controller, so leaders and in-sync replicas stay as they were");
        }
        lines.add(lastLine);
        return new TimeoutException(String.join("\n", lines));
    }
}
