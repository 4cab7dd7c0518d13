package brokerfromscratch.console;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.message.FetchResponseData.PartitionData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.FetchResponse;
import org.apache.kafka.common.utils.internals.BufferSupplier;

/** Keeps a {@link LogTail} of each partition of a topic that one broker leads. Not thread-safe. */
final class LeaderFeed implements AutoCloseable {
    private static final int FETCH_BYTES = 1 << 20;
    private static final int RECHECK_BYTES = 512 << 10;

    /** Within one leader epoch, a leader never truncates its log, so an offset keeps its record. */
    private record Copy(int leaderEpoch, LogTail tail) {}

    /** @param bytes how much the broker has sent */
    record Recheck(boolean hasChanged, long bytes) {}

    private final String topic;
    private final BrokerConnection broker;
    private final BufferSupplier buffers = BufferSupplier.create();
    private final Map<Integer, Copy> copies = new HashMap<>();
    private final Map<Integer, String> problems = new HashMap<>();
    private final Set<RecordFeed.Line> unchecked = new HashSet<>();   // the rest of the current round of rechecks

    LeaderFeed(String topic, BrokerConnection broker) {
        this.topic = topic;
        this.broker = broker;
    }

    /** Moves the tails to the high watermarks of these partitions. Returns true if one of the tails is new. */
    boolean follow(List<Cluster.Partition> partitions, int length) {
        var usable = partitions.stream().filter(this::canContinue).map(Cluster.Partition::index).collect(Collectors.toSet());
        copies.keySet().retainAll(usable);
        problems.keySet().retainAll(usable);
        unchecked.removeIf(line -> !usable.contains(line.partition()));
        for (var partition : partitions) {
            copies.computeIfAbsent(partition.index(), first -> new Copy(partition.leaderEpoch(), new LogTail(length)))
                .tail().growTo(partition.highWatermark());
        }
        return usable.size() < partitions.size();
    }

    private boolean canContinue(Cluster.Partition partition) {
        var copy = copies.get(partition.index());
        return copy != null && copy.leaderEpoch() == partition.leaderEpoch()
            && copy.tail().highWatermark() <= partition.highWatermark();
    }

    LogTail tail(int partition) {
        return copies.get(partition).tail();
    }

    Stream<String> problems() {
        return problems.values().stream();
    }

    /** Asks for what the high watermarks don't show: the logs' starts and last stable offsets. Also retries after a problem. */
    void refresh() {
        broker.logStartOffsets(copies.keySet().stream().map(index -> new TopicPartition(topic, index)).toList())
            .forEach((partition, offset) -> tail(partition.partition()).startAt(offset));
        var failed = Set.copyOf(problems.keySet());
        problems.clear();
        fetch(index -> failed.contains(index) || tail(index).hasOpenTransaction());
    }

    /** Sends one Fetch if a tail is behind, and returns true if that has brought something. */
    boolean catchUp() {
        return fetch(index -> tail(index).isBehind() && !problems.containsKey(index));
    }

    private boolean fetch(Predicate<Integer> wanted) {
        var indexes = new ArrayList<>(copies.keySet().stream().filter(wanted).toList());
        Collections.shuffle(indexes);                                // or a busy partition could fill every response
        var offsets = new LinkedHashMap<Integer, Long>();
        indexes.forEach(index -> offsets.put(index, tail(index).nextOffset()));
        for (var fetched : broker.fetch(topic, offsets, FETCH_BYTES)) {
            var tail = tail(fetched.partitionIndex());
            decode(fetched, tail.nextOffset()).ifPresent(excerpt -> tail.append(excerpt, fetched.lastStableOffset()));
        }
        return indexes.stream().anyMatch(index -> tail(index).nextOffset() > offsets.get(index));
    }

    /** Fetches some of the records on the page again, and compares them. Each call continues where the last one stopped. */
    Recheck recheck(List<RecordFeed.Line> shown) {
        unchecked.retainAll(shown);
        if (unchecked.isEmpty()) {
            shown.stream().filter(line -> copies.containsKey(line.partition())).forEach(unchecked::add);
        }
        var offsets = unchecked.stream()
            .collect(Collectors.toMap(RecordFeed.Line::partition, RecordFeed.Line::offset, Math::min));
        var responses = broker.fetch(topic, offsets, RECHECK_BYTES);
        var bytes = responses.stream().mapToLong(FetchResponse::recordsSize).sum();
        var areAllGone = !responses.isEmpty() && bytes == 0;
        return new Recheck(areAllGone || responses.stream().anyMatch(each -> differs(each, offsets.get(each.partitionIndex()))),
            bytes);
    }

    private boolean differs(PartitionData fetched, long offset) {
        var tail = tail(fetched.partitionIndex());
        var excerpt = decode(fetched, offset).orElse(null);
        if (excerpt == null) {                                       // a reload would not get these records either
            return true;
        }
        unchecked.removeIf(line -> line.partition() == fetched.partitionIndex() && line.offset() < excerpt.endOffset());
        return fetched.highWatermark() < tail.nextOffset() || !tail.agreesWith(excerpt, offset);
    }

    /** An offset out of range or a moved leader is no problem for the user, because the next look at the cluster corrects it. */
    private Optional<Excerpt> decode(PartitionData fetched, long offset) {
        var error = Errors.forCode(fetched.errorCode());
        try {
            error.maybeThrow();
            return Optional.of(Excerpt.of(fetched, offset, buffers));
        } catch (KafkaException e) {
            var isPassing = error == Errors.OFFSET_OUT_OF_RANGE || error.exception() instanceof RetriableException;
            if (!isPassing) {
                problems.put(fetched.partitionIndex(), Refusal.words(e));
            }
            return Optional.empty();
        }
    }

    @Override
    public void close() {
        broker.close();
        buffers.close();
    }
}
