package minibroker.share;

import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import minibroker.group.CoordinatorEvents;
import minibroker.log.LogOffsets;
import minibroker.produce.Partitions;
import minibroker.reconciliation.Partition;
import minibroker.runtime.EventLoop;
import minibroker.share.ShareReader.Delivery;
import minibroker.share.ShareReader.Room;
import minibroker.share.ShareState.Span;
import org.apache.kafka.common.protocol.Errors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One group in one partition, on the leader and for one leader epoch. It connects {@link InFlightRecords} with the log, the clock
 * and the group's coordinator. Loop thread only. Kafka uses the same name.
 */
final class SharePartition {
    private static final Logger LOG = LoggerFactory.getLogger(SharePartition.class);
    /** How long an acknowledgement waits for a coordinator: enough for an election, and less than the timeout of clients. */
    private static final int PATIENCE_MS = 15_000;
    private static final int IDLE_MS = 60_000;

    private final ShareLeader leader;
    private final String groupId;
    private final Partition partition;
    private final Partitions.Hosted hosted;
    private final StateWriter writer;
    private final SkippedRecords skipped;
    private final Map<Lock, RecordRange> unconfirmed = new LinkedHashMap<>();   // never expire, as they may be taken back
    private List<Long> refused = List.of();                         // first offsets of suspects, in the last write
    private ShareOptions options;
    private InFlightRecords records;                                // null until the stored state is read
    private ShareState state;                                       // of the records, after their last change
    private Span together;                                          // likewise
    private Span suspects;                                          // likewise
    private boolean wereSuspectsLast;                               // in the previous delivery
    private int stateEpoch;
    private boolean isReading;
    private boolean hasReportedDisk;
    private long lastUsedMs;
    private long timerMs = Long.MAX_VALUE;                          // when the locks are examined next
    private EventLoop.Timer timer;

    SharePartition(ShareLeader leader, String groupId, Partition partition, Partitions.Hosted hosted) {
        this.leader = leader;
        this.groupId = groupId;
        this.partition = partition;
        this.hosted = hosted;
        this.writer = new StateWriter(leader.loop(), leader.pacer(), leader::nowMs, this::write, this::written);
        this.skipped = new SkippedRecords(leader.loop(), groupId, hosted.partition().topicPartition());
    }

    // ---- the stored state ----

    /** Reads the stored state if necessary. Returns true if records can be delivered now. */
    private boolean prepare() {
        lastUsedMs = leader.nowMs();
        followSettings();
        if (records == null && !isReading) {
            isReading = true;
            read();
        }
        return records != null && !writer.isFailing();
    }

    private void followSettings() {
        if (options == null || options.image() != leader.image()) {
            options = leader.options(groupId);
            if (records != null) {
                continueFrom(state);
            }
        }
    }

    private void read() {
        try {
            var log = LeaderLog.of(hosted, leader.epochs(hosted.partition()), options, leader.wallMs());
            leader.store().read(groupId, partition, hosted.leaderEpoch(), Optional.of(log), (error, stored) -> {
                if (error == Errors.NONE && !isClosed()) {
                    stateEpoch = stored.stateEpoch();
                    continueFrom(stored.state().startOffset() == ShareState.NO_OFFSET ? ShareState.startingAt(log.resetOffset())
                            : LostDeliveries.takeBack(stored.state(), lock -> true));
                    storeIfNot(stored.state());
                }
                endReading();
            });
        } catch (IOException e) {
            report(e);
            endReading();
        }
    }

    private void endReading() {
        leader.loop().schedule(records == null ? StateWriter.RETRY_MS : 0, () -> {
            isReading = false;
            leader.wakeSoon(partition);
        });
    }

    /** Finds out whether a tool has reset the stored state, because the coordinator tells nobody. A write fails if so. */
    void verify() {
        if (records != null) {
            writer.store(0, error -> {});
        }
    }

    private void write(Consumer<Errors> then) {
        var beginning = unconfirmed.values().stream().filter(this::isSuspect).toList();
        var stored = new StoredState(stateEpoch, hosted.leaderEpoch(), state);
        leader.store().write(groupId, partition, stored, beginning, (error, refusedOffsets) -> {
            refused = refusedOffsets;
            then.accept(error);
        });
    }

    private void written(Errors error) {
        if (isClosed()) {
            close();
        } else if (timerMs <= leader.nowMs()) {
            expireLocks(leader.nowMs());
        }
        leader.wakeSoon(partition);
    }

    private void continueFrom(ShareState from) {
        reportFailed(from, range -> range.state() == RecordState.AVAILABLE);       // the limit may have been lowered
        records = new InFlightRecords(from, options.limits());
        changed();
    }

    private void storeIfNot(ShareState before) {
        if (!state.equals(before)) {
            writer.store(0, error -> {});
        }
    }

    /** Must be called after each change of the records. */
    private void changed() {
        state = records.state();
        together = state.nextTogether(options.limits());
        suspects = state.nextSuspects(options.limits());
        var firstExpiryMs = state.locks().mapToLong(Lock::untilMs).min().orElse(Long.MAX_VALUE);
        if (firstExpiryMs < timerMs) {
            cancelTimer();
            timerMs = firstExpiryMs;
            timer = leader.loop().schedule(Math.max(0, timerMs - leader.nowMs()), () -> {
                if (!writer.isBusy()) {                             // otherwise after the write, which may take deliveries back
                    expireLocks(timerMs);
                }
            });
        }
    }

    private boolean isSuspect(RecordRange acquired) {
        return ShareState.isSuspect(acquired.deliveries(), options.limits());
    }

    // ---- delivering ----

    /** Returns false if {@link #acquire} would certainly change nothing. Reads the stored state if necessary. */
    boolean mayHaveRecords() {
        var offsets = hosted.log().offsets();
        return prepare() && (together.first() < offsets.logStartOffset() || together.hasOffsetBefore(upToOffset(offsets))
                || suspects.hasOffsetBefore(upToOffset(offsets)));
    }

    private long upToOffset(LogOffsets offsets) {
        return options.readsCommitted() ? offsets.lastStableOffset() : offsets.highWatermark();
    }

    /**
     * Locks records for a member. The caller must {@link #confirm} the result before it sends it. Suspects need a response
     * that has nothing else, so they alternate with other records. They go first when the window is nearly full, because then
     * only a few new records would fit each time.
     */
    Optional<Delivery> acquire(String memberId, Room room, int portion) throws IOException {
        if (!prepare()) {
            return Optional.empty();
        }
        var before = state;
        var offsets = hosted.log().offsets();
        if (Math.min(together.first(), suspects.first()) < offsets.logStartOffset()) {
            var first = state.startOffset();
            skipped.deleted(first, offsets.logStartOffset(), state.available(first, offsets.logStartOffset()));
            records.skip(first, offsets.logStartOffset());
            changed();
        }
        var upToOffset = upToOffset(offsets);
        var nextPortion = state.portion(suspects, room.isUnused() ? portion : 0);
        var othersGoFirst = wereSuspectsLast && together.hasOffsetBefore(upToOffset) && !state.isNearlyFull(options.limits());
        var next = othersGoFirst || !nextPortion.hasOffsetBefore(upToOffset) ? together : nextPortion;
        var delivery = next.hasOffsetBefore(upToOffset) ? acquire(newLock(memberId), next, room, upToOffset)
                : Optional.<Delivery>empty();
        delivery.ifPresent(taken -> wereSuspectsLast = isSuspect(taken.ranges().getFirst()));
        storeIfNot(before);
        return delivery;
    }

    private Optional<Delivery> acquire(Lock lock, Span next, Room room, long upToOffset) throws IOException {
        try {
            var delivery = new ShareReader(hosted.log(), records, next, options.readsCommitted(),
                    (first, end) -> skipped.compacted(first, end, state.available(first, end))).acquire(lock, room, upToOffset);
            changed();
            return delivery;
        } catch (IOException e) {
            continueFrom(state);
            report(e);
            throw e;
        }
    }

    /** Returns the room that a response has left after this delivery: none after suspects. */
    Room roomAfter(Delivery taken, Room room) {
        return isSuspect(taken.ranges().getFirst()) ? Room.NONE : room.after(taken);
    }

    /** The lock differs from all others, even from one of the same millisecond, so that it can be taken back alone. */
    private Lock newLock(String memberId) {
        var untilMs = leader.nowMs() + options.lockMs();
        while (state.locks().anyMatch(new Lock(memberId, untilMs)::equals)) {
            untilMs++;
        }
        return new Lock(memberId, untilMs);
    }

    /** Reports true when the delivery is stored. If it cannot be stored, or is refused, it is taken back. */
    void confirm(Delivery delivery, Consumer<Boolean> then) {
        var range = delivery.ranges().getFirst();
        var lock = range.lock();
        unconfirmed.put(lock, range);
        writer.store(0, error -> {
            unconfirmed.remove(lock);
            var isValid = error == Errors.NONE && leader.nowMs() < lock.untilMs() && !refused.contains(range.first());
            if (!isValid && !isClosed()) {
                continueFrom(LostDeliveries.takeBack(state, lock::equals));
            }
            then.accept(isValid);
        });
    }

    private void report(IOException failure) {
        if (!hasReportedDisk) {                                     // workers try again all the time
            LOG.error("{} cannot be read for the share group {}: {}", hosted.partition(), CoordinatorEvents.printable(groupId),
                    failure.toString());
        }
        hasReportedDisk = true;
    }

    // ---- the end of a lock ----

    /** Calls {@code then} once: with {@code NONE} when the acknowledgements are stored. */
    void acknowledge(String memberId, List<Acknowledgement> all, Consumer<Errors> then) {
        prepare();
        var isForbidden = !options.mayRenew() && all.stream().anyMatch(each -> each.type() == Acknowledgement.Type.RENEW);
        if (records == null || isForbidden || !records.acknowledge(memberId, all, leader.nowMs() + options.lockMs())) {
            then.accept(Errors.INVALID_RECORD_STATE);
        } else {
            all.forEach(this::reportSkipped);
            changed();
            writer.store(PATIENCE_MS, then);
        }
    }

    /** Must be called before {@link #changed}. */
    private void reportSkipped(Acknowledgement applied) {
        if (applied.type() == Acknowledgement.Type.RELEASE) {
            skipped.failed(applied.first(), applied.end(), state.count(applied.first(), applied.end(), this::hasNoDeliveryLeft));
        } else if (applied.type() == Acknowledgement.Type.GAP) {
            skipped.compacted(applied.first(), applied.end(), state.unfinished(applied.first(), applied.end()));
        }
    }

    private void reportFailed(ShareState in, Predicate<RecordRange> released) {
        in.ranges().stream().filter(released).filter(this::hasNoDeliveryLeft)
                .forEach(range -> skipped.failed(range.first(), range.end(), range.size()));
    }

    private boolean hasNoDeliveryLeft(RecordRange range) {
        return range.deliveries() >= options.limits().deliveries();
    }

    private void expireLocks(long nowMs) {
        cancelTimer();
        release(lock -> lock.untilMs() <= nowMs && !unconfirmed.containsKey(lock));
    }

    /** Releases the records of a member whose session has ended. */
    void releaseAllOf(String memberId) {
        Predicate<Lock> isOfMember = lock -> lock.memberId().equals(memberId);
        if (state != null && !state.ranges().isEmpty() && state.locks().anyMatch(isOfMember)) {
            release(isOfMember);
        }
    }

    private void release(Predicate<Lock> ended) {
        if (records != null && !isClosed()) {
            var before = state;
            followSettings();                                       // a raised delivery limit must save these records
            reportFailed(state, range -> range.lock() != null && ended.test(range.lock()));
            records.release(ended);
            changed();
            storeIfNot(before);
        }
    }

    private void cancelTimer() {
        Optional.ofNullable(timer).ifPresent(EventLoop.Timer::cancel);
        timerMs = Long.MAX_VALUE;
    }

    // ---- the end ----

    /** Returns true if nobody uses this object, and it knows nothing that is not stored. */
    boolean isIdle() {
        return leader.nowMs() - lastUsedMs >= IDLE_MS && !writer.isBusy() && (state == null || state.locks().findAny().isEmpty());
    }

    boolean isClosed() {
        return writer.isClosed();
    }

    /** Forgets all locks, and answers the requests that wait for the coordinator with an error. */
    void close() {
        cancelTimer();
        writer.close();
    }
}
