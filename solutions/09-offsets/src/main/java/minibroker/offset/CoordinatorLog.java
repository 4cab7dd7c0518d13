package minibroker.offset;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.ToIntFunction;
import java.util.stream.StreamSupport;
import minibroker.group.CoordinatorTopic;
import minibroker.log.AppendOrigin;
import minibroker.log.LogOffsets;
import minibroker.log.LogReader;
import minibroker.metadata.LeaderListener;
import minibroker.metadata.MetadataImage;
import minibroker.produce.LeaderAppend;
import minibroker.produce.Partitions;
import minibroker.record.BatchBuilder;
import minibroker.record.BatchFormat;
import minibroker.record.BatchHeader;
import minibroker.record.BatchRecords;
import minibroker.record.Record;
import minibroker.runtime.EventLoop;
import minibroker.runtime.HeapReserve;
import minibroker.runtime.StateChange;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.protocol.Errors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The log of a coordinator: an internal topic, and the state that follows from its records.
 *
 * <pre>
 *   this broker leads a partition ──▶ its records are replayed, some in each turn of the loop ──▶ available
 *                                          COORDINATOR_LOAD_IN_PROGRESS                              │
 *   another broker leads it ──▶ NOT_COORDINATOR, its part of the state is dropped                    │
 *                                                                                                    ▼
 *   request ──▶ decide: records ──▶ append ──▶ replay ──▶ committed ──▶ response
 * </pre>
 *
 * <p>Replay is the only way in which the state changes, so a new coordinator has the same state as the old one. Loop thread
 * only. Kafka: {@code CoordinatorRuntime}.
 */
public final class CoordinatorLog implements LeaderListener {
    private static final Logger LOG = LoggerFactory.getLogger(CoordinatorLog.class);
    private static final int BYTES_PER_TURN = 1 << 16;
    private static final int MOST_BYTES_AROUND_A_RECORD = 32;                     // its lengths, attributes and deltas
    private static final int RETRY_MS = 1_000;
    private static final int FULL_HEAP_MS = 5_000;
    private static final short ACKS_ALL = -1;

    /** State that follows from the records of the topic. */
    public interface State {
        /**
         * Changes the state as the record says. It was read from the log, or has just been written. A record that cannot be
         * parsed must be skipped: an exception stops the broker.
         */
        void replay(Record record);

        /**
         * The same for a state that takes part in transactions, and so needs the producer of each record, and the markers.
         *
         * @param keys those that are stored in the same partition as the record
         */
        default void replay(BatchHeader batch, Record record, Predicate<String> keys) {
            if (!batch.isControl()) {
                replay(record);
            }
        }

        /** All records of these keys have been replayed. */
        void loaded(Predicate<String> keys);

        /** This broker is no longer responsible for these keys. */
        void dropped(Predicate<String> keys);
    }

    private final String topic;
    private final EventLoop loop;
    private final Supplier<MetadataImage> image;
    private final Partitions partitions;
    private final LeaderAppend leader;
    private final long commitTimeoutMs;
    private final Availability availability = new Availability();
    private final Map<Integer, Led> led = new TreeMap<>();
    private final ArrayDeque<Led> toLoad = new ArrayDeque<>();                    // the first one is being read
    private int partitionCount = 1;                                               // as long as the topic is not known
    private State state;
    private boolean isHeapFull;

    /** A partition that this broker leads. */
    private static final class Led {
        final TopicIdPartition partition;
        MetadataImage firstImage;                                                 // like the reader, null when it is loaded
        LogReader reader;
        List<Consumer<Errors>> waitingForLastWrite;                               // null if that has its result

        Led(TopicIdPartition partition) {
            this.partition = partition;
        }
    }

    /** Call {@link #begin}, then add this object as a listener after {@code partitions}. */
    public CoordinatorLog(String topic, EventLoop loop, Supplier<MetadataImage> image, Partitions partitions, LeaderAppend leader,
            long commitTimeoutMs) {
        this.topic = topic;
        this.loop = loop;
        this.image = image;
        this.partitions = partitions;
        this.leader = leader;
        this.commitTimeoutMs = commitTimeoutMs;
    }

    /** Sets the state that the records change. */
    public void begin(State newState) {
        state = newState;
    }

    /** Returns {@code NONE} if this broker has the state of the key; otherwise the error to answer. */
    public Errors availability(String key) {
        return availability.of(key, partitionCount());
    }

    /** Returns whether some partitions that this broker leads are not available yet. */
    public boolean isLoading() {
        return !toLoad.isEmpty();
    }

    private int partitionCount() {
        image.get().topic(topic).ifPresent(known -> partitionCount = known.partitions().size());
        return partitionCount;
    }

    /** Returns the leader epoch of the partition that stores an available key. A later coordinator has a larger one. */
    public int coordinatorEpoch(String key) {
        return partitions.find(led.get(partitionOf(key)).partition).orElseThrow().leaderEpoch();
    }

    /** Returns the offsets of the log that stores the key; empty unless the key is available. */
    Optional<LogOffsets> offsets(String key) {
        return availability(key) != Errors.NONE ? Optional.empty()
                : Optional.ofNullable(led.get(partitionOf(key))).flatMap(here -> partitions.find(here.partition))
                        .map(hosted -> hosted.log().offsets());
    }

    MetadataImage image() {
        return image.get();
    }

    /**
     * Returns the image to which the record belongs that is being replayed for this key. While the log is loaded, that is the one
     * in which this broker became the leader. It has all topics that earlier coordinators knew, except deleted ones: all brokers
     * apply the metadata in the same order, and a coordinator writes nothing after the change that has replaced it.
     */
    MetadataImage imageOfRecords(String key) {
        return Optional.ofNullable(led.get(partitionOf(key))).map(here -> here.firstImage).orElseGet(image);
    }

    /** Returns the partition and offset of a record that is being loaded, for a message about it. */
    public String placeOf(Record record) {
        return (toLoad.isEmpty() ? topic : toLoad.peek().partition.topicPartition()) + ", offset " + record.offset();
    }

    /** Returns nothing for a record that makes no sense: a tool may have written it, and the broker must start all the same. */
    public <T> Optional<T> parse(Record record, BiFunction<ByteBuffer, ByteBuffer, T> fromKeyAndValue) {
        try {
            return Optional.ofNullable(fromKeyAndValue.apply(record.key(), record.value()));
        } catch (RuntimeException e) {                                            // invalid lengths cause several kinds
            LOG.error("{}: the record cannot be parsed, and is skipped", placeOf(record), e);
            return Optional.empty();
        }
    }

    /** Returns the number of the partition that stores the key. */
    public int partitionOf(String key) {
        return CoordinatorTopic.partitionFor(key, partitionCount());
    }

    private Predicate<String> keysOf(TopicIdPartition partition) {
        var count = partitionCount();
        return key -> CoordinatorTopic.partitionFor(key, count) == partition.partition();
    }

    // ---- writing ----

    /**
     * Writes records that belong to {@code key}, and replays them when they are in the log.
     *
     * @param then called once, with {@code NONE} when they are committed. After {@code COORDINATOR_NOT_AVAILABLE} they may still
     *     be committed; after any other error they have not been written
     */
    public void append(String key, BatchBuilder records, Consumer<Errors> then) {
        var error = availability(key);
        if (error != Errors.NONE) {
            then.accept(error);
            return;
        }
        var batch = records.build();
        if (hasRoom() || onlyDeletes(batch)) {
            append(led.get(partitionOf(key)), batch, then);
        } else {
            then.accept(Errors.UNKNOWN_SERVER_ERROR);
        }
    }

    /** A replay that runs out of memory stops the broker. A full heap is checked only now and then, because that takes long. */
    private boolean hasRoom() {
        if (!isHeapFull && !HeapReserve.hasRoomFor(0)) {
            LOG.error("the heap is full, so {} accepts only deletions; delete groups, or raise -Xmx", topic);
            isHeapFull = true;
            loop.schedule(FULL_HEAP_MS, () -> isHeapFull = false);
        }
        return !isHeapFull;
    }

    private static boolean onlyDeletes(ByteBuffer batch) {
        return StreamSupport.stream(BatchRecords.of(batch, 0).spliterator(), false).allMatch(record -> record.value() == null);
    }

    /**
     * Divides records that need not be written together into lists that each fit into a batch. There is at least one list.
     *
     * @param bytesOf the size of a record's key and value
     */
    public <T> List<List<T>> inBatches(String key, List<T> records, ToIntFunction<T> bytesOf) {
        var maxBytes = Optional.ofNullable(led.get(partitionOf(key))).flatMap(here -> partitions.find(here.partition))
                .map(hosted -> Math.min(hosted.log().settings().maxMessageBytes(), hosted.log().settings().segmentBytes()))
                .filter(limit -> limit < BYTES_PER_TURN).orElse(BYTES_PER_TURN);
        var batches = new ArrayList<List<T>>();
        var first = 0;
        long bytes = BatchFormat.HEADER_BYTES;
        for (int i = 0; i < records.size(); i++) {
            var recordBytes = MOST_BYTES_AROUND_A_RECORD + bytesOf.applyAsInt(records.get(i));
            if (i > first && bytes + recordBytes > maxBytes) {
                batches.add(records.subList(first, i));
                first = i;
                bytes = BatchFormat.HEADER_BYTES;
            }
            bytes += recordBytes;
        }
        batches.add(records.subList(first, records.size()));
        return batches;
    }

    /** Writes the marker of a transaction, which concerns all keys of a partition. The rest is as for {@link #append}. */
    public void appendMarker(int partition, ByteBuffer batch, Consumer<Errors> then) {
        var here = led.get(partition);
        if (here == null || toLoad.contains(here)) {
            then.accept(here == null ? Errors.NOT_COORDINATOR : Errors.COORDINATOR_LOAD_IN_PROGRESS);
        } else {
            append(here, batch, then);
        }
    }

    private void append(Led here, ByteBuffer batch, Consumer<Errors> then) {
        var header = BatchHeader.read(batch, 0);
        var keys = keysOf(here.partition);
        var waiting = new ArrayList<>(List.of(then));
        leader.append(here.partition, batch, AppendOrigin.COORDINATOR, ACKS_ALL, commitTimeoutMs, baseOffset -> {
            here.waitingForLastWrite = waiting;
            StateChange.run("replaying a coordinator's records",
                    () -> BatchRecords.of(batch, 0).forEach(record -> state.replay(header, record, keys)));
        }, outcome -> {
            if (here.waitingForLastWrite == waiting) {
                here.waitingForLastWrite = null;
            }
            var error = forClients(outcome.error());
            waiting.forEach(each -> each.accept(error));
        });
    }

    /**
     * Calls {@code then} once: with {@code NONE} when all records are committed from which the state of {@code key} follows now.
     * It is for a request that finds nothing to do, perhaps because of its own first attempt. This writes nothing, so it does not
     * prove that this broker is still the coordinator.
     */
    public void whenCommitted(String key, Consumer<Errors> then) {
        var now = offsets(key);
        if (now.isEmpty()) {
            then.accept(Errors.NOT_COORDINATOR);
        } else if (now.get().highWatermark() >= now.get().logEndOffset()) {
            then.accept(Errors.NONE);
        } else {
            Optional.ofNullable(led.get(partitionOf(key)).waitingForLastWrite)
                    .ifPresentOrElse(waiting -> waiting.add(then), () -> then.accept(Errors.COORDINATOR_NOT_AVAILABLE));
        }
    }

    /**
     * Clients know nothing about the log. Their errors say whether to retry, to look for another coordinator, or to give up.
     * Kafka: {@code CoordinatorOperationExceptionHelper}.
     */
    private Errors forClients(Errors error) {
        return switch (error) {
            case UNKNOWN_TOPIC_OR_PARTITION, NOT_ENOUGH_REPLICAS, NOT_ENOUGH_REPLICAS_AFTER_APPEND, REQUEST_TIMED_OUT ->
                    Errors.COORDINATOR_NOT_AVAILABLE;
            case NOT_LEADER_OR_FOLLOWER, KAFKA_STORAGE_ERROR -> Errors.NOT_COORDINATOR;
            case MESSAGE_TOO_LARGE, RECORD_LIST_TOO_LARGE, INVALID_FETCH_SIZE -> {
                LOG.warn("{} has rejected a batch with {}; see its setting max.message.bytes", topic, error);
                yield Errors.UNKNOWN_SERVER_ERROR;
            }
            default -> error;
        };
    }

    // ---- leadership ----

    @Override
    public void leading(TopicIdPartition partition, int leaderEpoch) {
        if (!partition.topic().equals(topic) || led.containsKey(partition.partition())) {
            return;                                                   // a new epoch of the same leader changes nothing
        }
        var here = new Led(partition);
        here.firstImage = image.get();
        led.put(partition.partition(), here);
        availability.leading(partition.partition());
        toLoad.add(here);
        if (toLoad.size() == 1) {
            loadSoon();
        }
    }

    @Override
    public void gone(TopicIdPartition partition) {
        if (partition.topic().equals(topic)) {
            toLoad.remove(led.remove(partition.partition()));
            availability.gone(partition.partition());
            state.dropped(keysOf(partition));
        }
    }

    // ---- loading ----

    /** Continues in the next turn, or when the logs are open that are being opened now. */
    private void loadSoon() {
        partitions.whenOpen(() -> loop.submit(this::loadSome));
    }

    /** Replays some records of the first partition that is not loaded, then lets other events come before the next ones. */
    private void loadSome() {
        var here = toLoad.peek();
        if (here == null) {
            return;
        }
        try {
            if (!readSome(here)) {
                toLoad.remove();
                availability.loaded(here.partition.partition());
                here.firstImage = null;
                here.reader = null;
                state.loaded(keysOf(here.partition));
            }
            loadSoon();
        } catch (IOException e) {
            LOG.error("{} cannot be loaded; trying again in {} ms: {}", here.partition, RETRY_MS, e.getMessage());
            toLoad.add(toLoad.remove());
            loop.schedule(RETRY_MS, this::loadSome);
        }
    }

    /** Returns false if nothing is left to read. */
    private boolean readSome(Led here) throws IOException {
        var log = partitions.find(here.partition).map(Partitions.Hosted::log)
                .orElseThrow(() -> new IOException("its log is offline"));
        if (here.reader == null) {
            here.reader = new LogReader(log, log.offsets().logStartOffset(), log.offsets().logEndOffset());
        }
        return here.reader.read(BYTES_PER_TURN, (header, records) -> records.forEach(record -> replay(here, header, record)));
    }

    /** A state without this record would be wrong, so the broker must not continue if there is a bug in {@code state}. */
    private void replay(Led here, BatchHeader batch, Record record) {
        try {
            state.replay(batch, record, keysOf(here.partition));
        } catch (RuntimeException e) {
            throw new IllegalStateException("broken invariant: the record at offset " + record.offset() + " of "
                    + here.partition.topicPartition() + " cannot be replayed: " + e, e);
        }
    }
}
