package minibroker.group;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import minibroker.group.GroupEffect.Answer;
import minibroker.group.GroupEffect.Save;
import minibroker.group.GroupMetadata.State;
import org.apache.kafka.common.protocol.Errors;

/**
 * A {@link ClassicGroup} with time: members whose session ends are removed, and a rebalance does not wait for ever. The rules
 * that the state machine need not know are here, too: assignment protocols, static members, and what is saved.
 *
 * <p>A rebalance has two phases: members join, then they ask for their partitions. Members that have not done so when the time of
 * the phase is up are removed. So one member that hangs cannot stop the others.
 *
 * <p>A pure state machine, too: each event comes with the time, in milliseconds that never go backwards, and returns its effects.
 * Kafka: {@code GroupMetadataManager}, which waits longer for the first members of a group if more of them keep coming.
 */
final class TimedGroup {
    private static final long NEVER = Long.MAX_VALUE;

    private final int initialDelayMs;
    private final Consumer<String> log;
    private final ClassicGroup group;
    private final Sessions sessions = new Sessions();
    private final Set<String> waiting = new LinkedHashSet<>();          // members whose JoinGroup or SyncGroup has no answer yet
    private final Set<String> missing = new LinkedHashSet<>();          // members that have not joined, or synced, in this phase
    private GroupMetadata now;
    private long phaseEndsMs = NEVER;

    /**
     * Continues a group that is {@code EMPTY} or {@code STABLE}.
     *
     * @param initialDelayMs how long an empty group waits for more members after the first one has joined
     * @param log            receives a sentence when a rebalance begins or ends, and for each member that is removed
     */
    TimedGroup(long nowMs, GroupMetadata saved, int initialDelayMs, Consumer<String> log) {
        this.log = log;
        this.initialDelayMs = initialDelayMs;
        group = new ClassicGroup(saved);
        now = saved;
        saved.members().keySet().forEach(memberId -> restartSession(nowMs, memberId));
    }

    // ---- events ----

    /** A member joins. It is answered when the next generation begins. */
    List<GroupEffect> join(long nowMs, GroupMember joining) {
        return join(nowMs, joining, null);
    }

    /** The same with the reason that the client has sent (KIP-800). */
    List<GroupEffect> join(long nowMs, GroupMember joining, String reasonOrNull) {
        var memberId = joining.memberId();
        if (!ProtocolVote.canJoin(now, joining)) {
            return List.of(new Answer(memberId, Errors.INCONSISTENT_GROUP_PROTOCOL, now));
        }
        if (belongsToThisGeneration(joining)) {
            return List.of(new Answer(memberId, Errors.NONE, now));
        }
        var former = !joining.isStatic() ? List.<String>of()
                : now.members().values().stream().filter(each -> each.isReplacedBy(joining)).map(GroupMember::memberId).toList();
        if (now.state() != State.PREPARING_REBALANCE) {
            explain(joining, withReason(hasMember(memberId) ? "has joined again" : "has joined", reasonOrNull));
        }
        startWaiting(memberId);
        var answers = new LinkedHashMap<>(group.join(joining));
        answers.remove(memberId, Errors.REBALANCE_IN_PROGRESS);           // meant for an earlier request of the same member
        var effects = after(nowMs, answers);
        if (now.state() == State.PREPARING_REBALANCE) {
            missing.remove(memberId);
        }
        effects.addAll(remove(nowMs, former, id -> "is removed: another process has its group.instance.id"));
        return effects;
    }

    /**
     * A member that has joined asks for its partitions. It is answered when the leader has assigned them.
     *
     * @param assignments by member id; from the leader only
     */
    List<GroupEffect> sync(long nowMs, String memberId, int generation, Map<String, ByteBuffer> assignments) {
        var error = Fencing.requestError(now, memberId, generation);
        if (error != Errors.NONE) {
            return List.of(new Answer(memberId, error, now));
        }
        startWaiting(memberId);
        missing.remove(memberId);
        return after(nowMs, group.sync(memberId, isNewLeader(memberId) ? complete(assignments) : Map.of()));
    }

    /** Returns whether this member decides now who gets which partitions. */
    private boolean isNewLeader(String memberId) {
        return now.state() == State.COMPLETING_REBALANCE && memberId.equals(now.leader());
    }

    /** A member that the leader has left out gets an empty assignment. */
    private Map<String, ByteBuffer> complete(Map<String, ByteBuffer> assignments) {
        var complete = new LinkedHashMap<String, ByteBuffer>();
        now.members().keySet().forEach(id -> complete.put(id, assignments.getOrDefault(id, GroupMember.NOTHING)));
        return complete;
    }

    /** A member is alive. The answer may tell it to join again. */
    Errors heartbeat(long nowMs, String memberId, int generation) {
        var error = Fencing.requestError(now, memberId, generation);
        restartSessionAfter(nowMs, memberId, error);
        return error;
    }

    /** Returns {@code NONE} if the member may commit offsets. A commit counts as a heartbeat. */
    Errors commitError(long nowMs, String memberId, int generation) {
        var error = Fencing.commitError(now, memberId, generation);
        restartSessionAfter(nowMs, memberId, error);
        return error;
    }

    /** Members leave, or are removed. */
    List<GroupEffect> leave(long nowMs, String... memberIds) {
        return leave(nowMs, List.of(memberIds), id -> null);
    }

    /** The same with the reason that the client has sent for each member, or null. */
    List<GroupEffect> leave(long nowMs, Collection<String> memberIds, UnaryOperator<String> reasons) {
        var known = memberIds.stream().filter(this::hasMember).toList();
        return remove(nowMs, known, id -> withReason("has left", reasons.apply(id)));
    }

    /** Time has passed: removes members that are silent or late. Due at {@link #nextTickMs}; harmless at any other time. */
    List<GroupEffect> tick(long nowMs) {
        return tick(nowMs, nowMs);
    }

    /** The same for a tick that has waited since {@code dueMs}. It ignores later deadlines, because requests have waited, too. */
    List<GroupEffect> tick(long nowMs, long dueMs) {
        var effects = remove(nowMs, sessions.ended(dueMs), id -> "is removed: its session has timed out");
        if (dueMs >= phaseEndsMs) {
            phaseEndsMs = NEVER;
            effects.addAll(endPhase(nowMs));
        }
        return effects;
    }

    // ---- the end of a phase ----

    /** Goes on without the missing members. A static member that has not joined keeps its place while its session lasts. */
    private List<GroupEffect> endPhase(long nowMs) {
        var wasJoining = now.state() == State.PREPARING_REBALANCE;
        var late = missing.stream().filter(id -> !wasJoining || !now.members().get(id).isStatic()).toList();
        var effects = remove(nowMs, late, id -> "is removed: it has not followed a rebalance in time");
        if (wasJoining && now.state() == State.PREPARING_REBALANCE) {
            effects.addAll(beginGeneration(nowMs));
        }
        return effects;
    }

    private List<GroupEffect> beginGeneration(long nowMs) {
        if (waiting.isEmpty() && !now.members().isEmpty()) {
            phaseEndsMs = nowMs + longestRebalanceTimeoutMs();            // there is no member that could lead
            return List.of();
        }
        return after(nowMs, group.beginGeneration());
    }

    /** Calls {@link #after}, which copies all members, only for the last removal and for those that can begin a phase. */
    private List<GroupEffect> remove(long nowMs, List<String> memberIds, UnaryOperator<String> whatHappened) {
        var effects = new ArrayList<GroupEffect>();
        for (var left = memberIds.iterator(); left.hasNext();) {
            var memberId = left.next();
            if (hasMember(memberId)) {
                explain(now.members().get(memberId), whatHappened.apply(memberId));
            }
            if (waiting.remove(memberId)) {
                effects.add(new Answer(memberId, Errors.UNKNOWN_MEMBER_ID, now));
            }
            sessions.suspend(memberId);
            missing.remove(memberId);
            var answers = group.remove(memberId);
            if (!left.hasNext() || !answers.isEmpty() || now.state() != State.PREPARING_REBALANCE) {
                effects.addAll(after(nowMs, answers));
            }
        }
        return effects;
    }

    // ---- effects ----

    /** Returns what has to be done after an event. A group that has just become stable or empty is saved first. */
    private List<GroupEffect> after(long nowMs, Map<String, Errors> answers) {
        var before = now;
        now = withProtocol(group.metadata());
        var effects = new ArrayList<GroupEffect>();
        if (now.state() != before.state() || now.generation() != before.generation()) {
            beginPhase(nowMs, before);
            if (now.state() == State.STABLE || now.state() == State.EMPTY) {
                effects.add(new Save(now));
                logResult();
            }
        }
        now.members().keySet().stream().filter(answers::containsKey).filter(waiting::remove).forEach(memberId -> {
            restartSession(nowMs, memberId);
            effects.add(new Answer(memberId, answers.get(memberId), now));
        });
        return effects;
    }

    /** In a stable group, the deadline of the phase before stays: some members have not asked for their partitions yet. */
    private void beginPhase(long nowMs, GroupMetadata before) {
        if (now.state() == State.EMPTY) {
            phaseEndsMs = NEVER;
        } else if (now.state() != State.STABLE) {
            missing.clear();
            missing.addAll(now.members().keySet());
            phaseEndsMs = nowMs + (before.state() == State.EMPTY ? initialDelayMs : longestRebalanceTimeoutMs());
        }
    }

    /** The protocol of a generation is selected when the generation begins. */
    private GroupMetadata withProtocol(GroupMetadata next) {
        if (next.members().isEmpty()) {
            return next.withProtocol(now.protocolType(), null);
        }
        var type = next.members().values().iterator().next().protocolType();
        return next.withProtocol(type, next.generation() == now.generation() ? now.protocol() : ProtocolVote.winner(next));
    }

    /**
     * Returns whether the member can be told about the current generation again, because it has probably missed the answer. A
     * leader that joins a stable group asks for a rebalance: partitions may have been added to a topic.
     */
    private boolean belongsToThisGeneration(GroupMember joining) {
        var known = now.members().get(joining.memberId());
        return known != null && known.protocols().equals(joining.protocols())
                && (now.state() == State.COMPLETING_REBALANCE
                        || now.state() == State.STABLE && !joining.memberId().equals(now.leader()));
    }

    // ---- the broker's log ----

    /** Call this before the group changes: a member that comes or goes begins a rebalance, unless one is being prepared. */
    private void explain(GroupMember member, String whatHappened) {
        var event = CoordinatorEvents.member(member.memberId(), member.clientId(), member.clientHost()) + " " + whatHappened;
        log.accept(now.state() == State.PREPARING_REBALANCE ? event : "rebalances, because " + event);
    }

    private static String withReason(String event, String reasonOrNull) {
        return reasonOrNull == null || reasonOrNull.isEmpty() ? event
                : event + "; its reason: " + CoordinatorEvents.printable(reasonOrNull);
    }

    private void logResult() {
        var size = now.members().size();
        log.accept(size == 0 ? "is empty in generation " + now.generation()
                : "is stable in generation " + now.generation() + ", with " + size + (size == 1 ? " member" : " members"));
    }

    // ---- sessions ----

    private void startWaiting(String memberId) {
        waiting.add(memberId);
        sessions.suspend(memberId);
    }

    /** A member that is told to join again is alive, too. */
    private void restartSessionAfter(long nowMs, String memberId, Errors error) {
        if (error == Errors.NONE || error == Errors.REBALANCE_IN_PROGRESS) {
            restartSession(nowMs, memberId);
        }
    }

    /** A member whose request waits has no session until it is answered. */
    private void restartSession(long nowMs, String memberId) {
        if (!waiting.contains(memberId)) {
            sessions.restart(nowMs, memberId, now.members().get(memberId).sessionTimeoutMs());
        }
    }

    private int longestRebalanceTimeoutMs() {
        return now.members().values().stream().mapToInt(GroupMember::rebalanceTimeoutMs).max().orElse(0);
    }

    // ---- what others see ----

    /** Returns the group as it is now. */
    GroupMetadata metadata() {
        return now;
    }

    State state() {
        return now.state();
    }

    boolean hasMember(String memberId) {
        return now.members().containsKey(memberId);
    }

    /** Returns when {@link #tick} has something to do next; {@link Long#MAX_VALUE} for never. */
    long nextTickMs() {
        return Math.min(phaseEndsMs, sessions.nextEndMs());
    }
}
