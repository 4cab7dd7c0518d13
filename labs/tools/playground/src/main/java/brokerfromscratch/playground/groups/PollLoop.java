package brokerfromscratch.playground.groups;

import brokerfromscratch.playground.groups.ConsumerState.Life;
import brokerfromscratch.playground.groups.ConsumerState.Standing;
import brokerfromscratch.playground.groups.Event.Kind;
import brokerfromscratch.playground.groups.GroupSetup.Commit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.apache.kafka.common.protocol.Errors;

/**
 * A model of one process with a {@code KafkaConsumer}. In each second, it does one line of this program:
 *
 * <pre>
 *   while (running) {
 *       var batch = consumer.poll(...);        // may rebalance; with commit=before, commitSync() follows immediately
 *       for (var record : batch) process(record);
 *       consumer.commitSync();                 // with commit=after
 *   }
 *   consumer.close();
 * </pre>
 *
 * <p>Unlike Kafka's consumer, it does not fetch ahead. {@code RealConsumersTest} compares the two.
 */
final class PollLoop {
    private final int id;
    private final GroupSetup setup;
    private final Membership membership;
    private final Topic topic;
    private final Coordinator coordinator;
    private final Journal journal;
    private final SortedMap<Integer, Integer> positions = new TreeMap<>();     // of the partitions that it owns
    private Life life = Life.RUNNING;
    private List<Reading> batch = List.of();               // empty between two batches
    private int processed;                                 // records of the batch
    private int workedSeconds;                             // on the next one
    private boolean mustCommit;                            // its positions have moved since the last commit
    private int knownPartitions;
    private int staleSeconds;                              // since the topic has had more partitions than it knows
    private int polledAt;
    private int reassignedAt;
    private int autoCommittedAt;
    private int heardAt;                                   // the last second in which the coordinator counted it as alive

    PollLoop(int id, Membership membership, Topic topic, Coordinator coordinator, Journal journal) {
        this.id = id;
        this.setup = membership.setup;
        this.membership = membership;
        this.topic = topic;
        this.coordinator = coordinator;
        this.journal = journal;
        knownPartitions = topic.partitions();
        polledAt = journal.second();
        autoCommittedAt = journal.second();
    }

    // ---- the three phases of a second ----

    /** Does what Kafka's consumer does in the background: it sends heartbeats, but only while the program polls in time. */
    void heartbeat() {
        var isLate = processed < batch.size() && journal.second() - polledAt >= setup.pollIntervalSeconds();
        if (isLate && membership.isMember() && !membership.isWaiting()) {
            membership.leave();
            journal.add(Kind.TIMED_OUT, id, batch);
        }
        membership.heartbeat(positions.keySet());
        if (knownPartitions < topic.partitions() && ++staleSeconds >= GroupSetup.METADATA_SECONDS) {
            knownPartitions = topic.partitions();
            staleSeconds = 0;
            if (setup.isClassic()) {
                journal.add(Kind.SAW_PARTITION, id);
            }
        }
    }

    void work(int secondsPerRecord) {
        if (processed < batch.size()) {
            process(secondsPerRecord);
        } else if (!batch.isEmpty() && setup.commits(Commit.AFTER)) {
            commit();
            endBatch();
        } else if (life == Life.STOPPING && !membership.isWaiting()) {
            close();
        } else {
            poll();
        }
    }

    /** A consumer that has polled in this second, and got no records, is still in {@code poll} when its partitions arrive. */
    void finishPoll() {
        if (polledAt == journal.second() && reassignedAt < polledAt && batch.isEmpty()) {
            followAssignment();
        }
        if (membership.isMember() || membership.isWaiting()) {
            heardAt = journal.second();
        }
    }

    // ---- the program ----

    private void poll() {
        endBatch();
        polledAt = journal.second();
        if (setup.commits(Commit.AUTO) && polledAt - autoCommittedAt >= GroupSetup.AUTO_COMMIT_SECONDS) {
            autoCommittedAt = polledAt;
            commitIfBehind();
        } else if (setup.commits(Commit.AFTER)) {
            commitIfBehind();                              // a commit that a rebalance has postponed
        }
        if (followAssignment() && setup.isEager()) {
            return;                                        // it joins in the next second, so that the reader sees the pause
        }
        joinIfDue();
        if (life == Life.RUNNING && membership.assigned.containsAll(positions.keySet())) {
            takeBatch();
        }
    }

    private void joinIfDue() {
        var isNew = isSilent();
        var wasWaiting = membership.isWaiting();
        if (!membership.poll(positions.keySet(), knownPartitions)) {
            end(Life.CRASHED, Kind.REFUSED);
        } else if (isNew || !wasWaiting && membership.isWaiting()) {
            journal.add(isNew ? Kind.JOINED : Kind.REJOINED, id);
        }
    }

    /** A program that commits first must not process what it could not commit, so it seeks back. */
    private void takeBatch() {
        var fetched = new ArrayList<Reading>();
        positions.forEach((partition, position) -> fetched.addAll(topic.fetch(partition, position)));
        var taken = List.copyOf(fetched.subList(0, Math.min(fetched.size(), setup.maxPollRecords())));
        var next = new TreeMap<>(positions);
        taken.forEach(record -> next.put(record.partition(), record.offset() + 1));
        if (taken.isEmpty() || setup.commits(Commit.BEFORE) && membership.commit(next) != Errors.NONE) {
            return;
        }
        batch = taken;
        positions.putAll(next);
        mustCommit = setup.commits(Commit.AFTER) || setup.commits(Commit.AUTO);
        journal.add(Kind.TOOK, id, batch);
        if (setup.commits(Commit.BEFORE)) {
            journal.add(Kind.COMMITTED, id, positions);
        }
    }

    private void process(int secondsPerRecord) {
        if (++workedSeconds >= secondsPerRecord) {
            workedSeconds = 0;
            journal.add(Kind.PROCESSED, id, List.of(batch.get(processed++)));
        }
    }

    private void endBatch() {
        batch = List.of();
        processed = 0;
    }

    private void commitIfBehind() {
        if (mustCommit && membership.isMember() && !membership.isWaiting()) {
            commit();
        }
    }

    private void commit() {
        var error = membership.commit(positions);
        mustCommit = error == Errors.REBALANCE_IN_PROGRESS;
        var outcome = switch (error) {
            case NONE -> Kind.COMMITTED;
            case REBALANCE_IN_PROGRESS -> Kind.COMMIT_POSTPONED;
            default -> Kind.COMMIT_FAILED;
        };
        journal.add(outcome, id, positions);
    }

    /** Returns true if it has dropped a partition. It commits before that, as in {@code onPartitionsRevoked}. */
    private boolean followAssignment() {
        if (membership.assigned.equals(positions.keySet())) {
            return false;
        }
        reassignedAt = journal.second();
        var dropped = new TreeMap<>(positions);
        membership.assigned.forEach(dropped::remove);
        if (!dropped.isEmpty()) {
            commitIfBehind();
            dropped.keySet().forEach(positions::remove);
            mustCommit &= !positions.isEmpty();
            journal.add(membership.isMember() ? Kind.GAVE_UP : Kind.LOST, id, dropped);
        }
        var added = membership.assigned.stream().filter(partition -> !positions.containsKey(partition)).sorted().toList();
        if (!added.isEmpty()) {
            begin(added);
        }
        return !dropped.isEmpty();
    }

    private void begin(List<Integer> partitions) {
        var committed = coordinator.committed();
        var starts = new TreeMap<Integer, Integer>();
        partitions.forEach(each -> starts.put(each, committed.getOrDefault(each, setup.resetsToLatest() ? topic.end(each) : 0)));
        positions.putAll(starts);
        mustCommit |= setup.commits(Commit.AUTO) && !committed.keySet().containsAll(partitions);
        journal.add(Kind.GOT, id, starts);
        starts.forEach((partition, offset) ->
            journal.add(committed.containsKey(partition) ? Kind.RESUMED : Kind.RESET, id, Map.of(partition, offset)));
    }

    // ---- the end of the process ----

    /** Like {@code close}, it waits for a rebalance that the consumer has joined. */
    void stop() {
        life = Life.STOPPING;
        journal.add(Kind.TOLD_TO_STOP, id);
        if (batch.isEmpty() && !membership.isWaiting()) {
            close();
        }
    }

    void crash() {
        end(Life.CRASHED, Kind.CRASHED);
    }

    private void close() {
        commitIfBehind();
        membership.leave();
        end(Life.STOPPED, Kind.STOPPED);
    }

    private void end(Life how, Kind event) {
        journal.add(event, id, batch.subList(processed, batch.size()));
        membership.client.close();
        life = how;
        positions.clear();
        endBatch();
    }

    // ---- for the scene ----

    int id() {
        return id;
    }

    String memberId() {
        return membership.memberId;
    }

    boolean isUp() {
        return life.isUp();
    }

    int silentSeconds() {
        return journal.second() - heardAt;
    }

    /** Returns true unless the coordinator hears from it. */
    boolean isSilent() {
        return !isUp() || !membership.isMember() && !membership.isWaiting();
    }

    /** Returns true if it is a cooperative member that must join again, for example to hand a partition over. */
    boolean needsAnotherRound() {
        return !setup.isEager() && membership.isMember() && !membership.isSettled(knownPartitions);
    }

    /** Returns true if it has nothing to do until something else happens. */
    boolean isAtRest() {
        return life == Life.RUNNING && membership.isSettled(knownPartitions) && batch.isEmpty() && !mustCommit
            && knownPartitions == topic.partitions() && membership.assigned.equals(positions.keySet())
            && positions.keySet().stream().allMatch(partition -> positions.get(partition) == topic.end(partition));
    }

    ConsumerState look(boolean isSlow) {
        return new ConsumerState(id, life, standing(), isSlow, new TreeMap<>(positions), batch, processed, workedSeconds,
            journal.second() - polledAt);
    }

    private Standing standing() {
        if (isSilent()) {
            return Standing.OUTSIDE;
        }
        return membership.isWaiting() ? Standing.WAITING : Standing.MEMBER;
    }
}
