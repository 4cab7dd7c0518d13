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

    private final String topic;
    private final BrokerConnection broker;
    private final BufferSupplier buffers = BufferSupplier.create();
    private final Map<Integer, Copy> copies = new HashMap<>();
    private final Map<Integer, String> problems = new HashMap<>();
    private final Set<RecordFeed.Line> unchecked = new HashSet<>();   // the rest of the current round of rechecks
    private boolean hasGrown;                                         // since the last call of catchUp
    private boolean isOutdated;
    private long recheckedBytes;

    LeaderFeed(String topic, BrokerConnection broker) {
        this.topic = topic;
        this.broker = broker;
    }

    /** Moves the tails to the high watermarks of these partitions. Returns true if one of the tails is new. */
    boolean follow(List<Cluster.Partition> partitions, int length) {
        var usable = partitions.stream().filter(this::canContinue).map(Cluster.Partition::index).collect(Collectors.toSet());
        if (copies.keySet().retainAll(usable)) {
            broker.forgetLateFetch();
        }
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
        var isWaiting = broker.hasLateFetch() && copies.values().stream().anyMatch(copy -> copy.tail().isBehind());
        return Stream.concat(problems.values().stream(),
            isWaiting ? Stream.of("Some records are still on their way, because a broker sends them slowly.") : Stream.empty());
    }

    /** Asks for what the high watermarks don't show: the logs' starts and last stable offsets. Also retries after a problem. */
    void refresh() {
        broker.logStartOffsets(copies.keySet().stream().map(index -> new TopicPartition(topic, index)).toList())
            .forEach((partition, offset) -> tail(partition.partition()).startAt(offset));
        var failed = Set.copyOf(problems.keySet());
        problems.clear();
        fetch(index -> failed.contains(index) || tail(index).hasOpenTransaction());
    }

    /** Sends one Fetch if a tail is behind, and returns true if a tail has grown since the last call. */
    boolean catchUp() {
        broker.deliverLateFetch();
        fetch(index -> tail(index).isBehind() && !problems.containsKey(index));
        var result = hasGrown;
        hasGrown = false;
        return result;
    }

    private void fetch(Predicate<Integer> wanted) {
        var indexes = new ArrayList<>(copies.keySet().stream().filter(wanted).toList());
        Collections.shuffle(indexes);                                // or a busy partition could fill every response
        var offsets = new LinkedHashMap<Integer, Long>();
        indexes.forEach(index -> offsets.put(index, tail(index).nextOffset()));
        broker.fetch(topic, offsets, FETCH_BYTES, responses -> responses.forEach(this::append));
    }

    private void append(PartitionData fetched) {
        var tail = tail(fetched.partitionIndex());
        var before = tail.nextOffset();
        decode(fetched, before).ifPresent(excerpt -> tail.append(excerpt, fetched.lastStableOffset()));
        hasGrown |= tail.nextOffset() > before;
    }

    /** Fetches some of the records on the page again, and compares them. Each call continues where the last one stopped. */
    void recheck(List<RecordFeed.Line> shown) {
        unchecked.retainAll(shown);
        if (unchecked.isEmpty()) {
            shown.stream().filter(line -> copies.containsKey(line.partition())).forEach(unchecked::add);
        }
        var offsets = unchecked.stream()
            .collect(Collectors.toMap(RecordFeed.Line::partition, RecordFeed.Line::offset, Math::min));
        broker.fetch(topic, offsets, RECHECK_BYTES, responses -> {
            var areAllGone = !responses.isEmpty() && responses.stream().allMatch(each -> FetchResponse.recordsSize(each) == 0);
            isOutdated |= areAllGone || responses.stream().anyMatch(each -> differs(each, offsets.get(each.partitionIndex())));
        });
    }

    /** Returns true if a recheck has found that the log differs from a tail. */
    boolean isOutdated() {
        return isOutdated;
    }

    /** Returns how many bytes the rechecks have received or decompressed since the last call. */
    long takeRecheckedBytes() {
        var bytes = recheckedBytes;
        recheckedBytes = 0;
        return bytes;
    }

    private boolean differs(PartitionData fetched, long offset) {
        var excerpt = decode(fetched, offset).orElse(null);
        if (excerpt == null) {                                       // a reload would not get these records either
            return true;
        }
        recheckedBytes += Math.max(FetchResponse.recordsSize(fetched), excerpt.decodedBytes());
        unchecked.removeIf(line -> line.partition() == fetched.partitionIndex() && line.offset() < excerpt.endOffset());
        return !tail(fetched.partitionIndex()).agreesWith(excerpt, offset, fetched.highWatermark());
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
                problems.put(fetched.partitionIndex(), "The records of " + topic + " can't be read. " + Refusal.words(e));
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
