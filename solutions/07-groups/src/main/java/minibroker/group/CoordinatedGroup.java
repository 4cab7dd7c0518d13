package minibroker.group;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import minibroker.group.GroupEffect.Answer;
import minibroker.group.GroupEffect.Save;
import minibroker.group.GroupMetadata.State;
import minibroker.runtime.Environment;
import minibroker.runtime.EventLoop;
import minibroker.runtime.Pacer;
import minibroker.runtime.Settings;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.Errors;

/**
 * One group on its coordinator: a {@link TimedGroup}, and around it everything that the state machine does not know.
 *
 * <ul>
 *   <li>the requests that wait for an answer, at most one for each member
 *   <li>the timer that tells the group that time has passed
 *   <li>the ids of members that have not joined yet, and static members, which get a new id with each restart
 *   <li>the store, which is written before members are answered
 * </ul>
 *
 * <p>Loop thread only.
 */
public final class CoordinatedGroup {
    private static final long NEVER = Long.MAX_VALUE;

    /** A member as LeaveGroup names it. */
    record Leaving(String memberId, String groupInstanceId, String reasonOrNull) {}

    private final String groupId;
    private final EventLoop loop;
    private final Pacer pacer;
    private final Environment env;
    private final Settings settings;
    private final GroupStore store;
    private final Consumer<String> log;
    private final Map<String, Consumer<Answer>> waiting = new LinkedHashMap<>();     // requests, by member id
    private final Map<String, Long> newIds = new LinkedHashMap<>();                  // given to new members, and when they expire
    private final List<Consumer<Errors>> waitingForSave = new ArrayList<>();
    private List<GroupEffect> afterSave;                                             // null unless the group is being stored
    private TimedGroup group;
    private EventLoop.Timer timer;
    private long timerMs = NEVER;
    private boolean isInDoubt;                                                       // whether the stored group is committed
    private boolean stopped;

    CoordinatedGroup(String groupId, EventLoop loop, Pacer pacer, Environment env, Settings settings, GroupStore store,
            CoordinatorEvents events) {
        this.groupId = groupId;
        this.loop = loop;
        this.pacer = pacer;
        this.env = env;
        this.settings = settings;
        this.store = store;
        this.log = event -> events.log("group " + groupId, event);
        restore();
    }

    /** Returns the group as it is now. */
    public GroupMetadata metadata() {
        return group.metadata();
    }

    public State state() {
        return group.state();
    }

    // ---- requests of members ----

    /**
     * Calls {@code then} when the next generation begins, or with an error.
     *
     * @param joining    a new member has an empty id
     * @param idRequired a new member only receives an id, and joins again with it. So a client that does not receive the answer
     *     does not become a member for which the others wait (KIP-394)
     */
    public void join(GroupMember joining, boolean idRequired, Consumer<Answer> then) {
        join(joining, idRequired, null, then);
    }

    /** The same with the client's reason, for the broker's log. */
    void join(GroupMember joining, boolean idRequired, String reasonOrNull, Consumer<Answer> then) {
        var members = group.metadata().members();
        newIds.values().removeIf(validUntilMs -> validUntilMs <= nowMs());
        if (joining.memberId().isEmpty()) {
            joinAsNew(joining.withId(newMemberId(joining)), idRequired, then);
            return;
        }
        var error = newIds.remove(joining.memberId()) != null ? Errors.NONE
                : memberError(joining.memberId(), joining.groupInstanceId());
        if (error == Errors.NONE && isFull() && !members.containsKey(joining.memberId())) {
            error = Errors.GROUP_MAX_SIZE_REACHED;
        }
        if (error == Errors.NONE) {
            joinNow(joining, members.containsKey(joining.memberId()) ? reasonOrNull : null, then);    // a new one needs none
        } else {
            then.accept(new Answer(joining.memberId(), error, group.metadata()));
        }
    }

    private void joinAsNew(GroupMember joining, boolean idRequired, Consumer<Answer> then) {
        var former = joining.isStatic() ? memberWithInstance(joining.groupInstanceId()) : Optional.<GroupMember>empty();
        if (!ProtocolVote.canJoin(group.metadata(), joining)) {
            then.accept(new Answer("", Errors.INCONSISTENT_GROUP_PROTOCOL, group.metadata()));
        } else if (former.isPresent()) {
            answer(new Answer(former.get().memberId(), Errors.FENCED_INSTANCE_ID, group.metadata()));
            replace(former.get(), joining, then);
        } else if (isFull()) {
            then.accept(new Answer("", Errors.GROUP_MAX_SIZE_REACHED, group.metadata()));
        } else if (idRequired && !joining.isStatic()) {
            newIds.put(joining.memberId(), nowMs() + joining.sessionTimeoutMs());
            then.accept(new Answer(joining.memberId(), Errors.MEMBER_ID_REQUIRED, group.metadata()));
        } else {
            joinNow(joining, null, then);
        }
    }

    private void joinNow(GroupMember joining, String reasonOrNull, Consumer<Answer> then) {
        waitFor(joining.memberId(), then);
        perform(group.join(nowMs(), joining, reasonOrNull));
    }

    /** Replaces a static member after its restart. A stable group needs no rebalance if the member supports its protocol. */
    private void replace(GroupMember former, GroupMember returning, Consumer<Answer> then) {
        var now = group.metadata();
        if (now.state() != State.STABLE || !returning.protocols().containsKey(now.protocol())) {
            joinNow(returning, null, then);
            return;
        }
        var replaced = now.replacing(former, returning);
        group = new TimedGroup(nowMs(), replaced, initialDelayMs(), log);
        log.accept(CoordinatorEvents.member(returning.memberId(), returning.clientId(), returning.clientHost())
                + " has joined without a rebalance");
        waitFor(returning.memberId(), then);
        perform(List.of(new Save(replaced), new Answer(returning.memberId(), Errors.NONE, replaced)));
    }

    /** Calls {@code then} when the leader has assigned partitions, or with an error. */
    public void sync(String memberId, String groupInstanceId, int generation, Map<String, ByteBuffer> assignments,
            Consumer<Answer> then) {
        var error = memberError(memberId, groupInstanceId);
        if (error != Errors.NONE) {
            then.accept(new Answer(memberId, error, group.metadata()));
            return;
        }
        waitFor(memberId, then);
        if (isInDoubt && afterSave == null && group.state() == State.STABLE) {
            var effects = new ArrayList<GroupEffect>(List.of(new Save(group.metadata())));
            effects.addAll(group.sync(nowMs(), memberId, generation, assignments));
            perform(effects);
        } else if (afterSave != null && group.state() == State.STABLE) {
            afterSave.addAll(group.sync(nowMs(), memberId, generation, assignments));     // a crash may still undo the assignment
        } else {
            perform(group.sync(nowMs(), memberId, generation, assignments));
        }
    }

    public Errors heartbeat(String memberId, String groupInstanceId, int generation) {
        var error = memberError(memberId, groupInstanceId);
        return error != Errors.NONE ? error : group.heartbeat(nowMs(), memberId, generation);
    }

    /** A static member may be removed by its instance id alone, with an empty member id. */
    public Errors leave(String memberId, String groupInstanceId) {
        return leave(List.of(new Leaving(memberId, groupInstanceId, null))).get(0);
    }

    /** Removes several members in one step, and returns the result for each. */
    List<Errors> leave(List<Leaving> members) {
        var accepted = new LinkedHashMap<String, String>();                          // the reasons, by member id
        var errors = new ArrayList<Errors>();
        members.forEach(each -> errors.add(acceptLeave(each, accepted)));
        perform(group.leave(nowMs(), accepted.keySet(), accepted::get));
        return errors;
    }

    private Errors acceptLeave(Leaving asked, Map<String, String> accepted) {
        var memberId = asked.memberId();
        var groupInstanceId = asked.groupInstanceId();
        if (newIds.remove(memberId) != null) {
            return Errors.NONE;
        }
        var leaving = memberId.isEmpty() && groupInstanceId != null
                ? memberWithInstance(groupInstanceId).map(GroupMember::memberId).orElse("") : memberId;
        var error = memberError(leaving, groupInstanceId);
        if (error != Errors.NONE) {
            return error;
        }
        var isRepeated = accepted.containsKey(leaving);
        accepted.putIfAbsent(leaving, asked.reasonOrNull());
        return isRepeated ? Errors.UNKNOWN_MEMBER_ID : Errors.NONE;
    }

    /** Calls {@code then} once: with the result of the running save, or immediately if there is none. */
    void whenSaved(Consumer<Errors> then) {
        if (afterSave == null) {
            then.accept(Errors.NONE);
        } else {
            waitingForSave.add(then);
        }
    }

    /**
     * Returns {@code NONE} if offsets may be committed. Members may commit in their generation, also while they give up their
     * partitions in a rebalance. With generation -1 every client may, as long as the group has no members.
     */
    public Errors commitError(String memberId, String groupInstanceId, int generation) {
        if (generation < 0 && group.state() == State.EMPTY) {
            return Errors.NONE;
        }
        var error = memberError(memberId, groupInstanceId);
        return error != Errors.NONE ? error : group.commitError(nowMs(), memberId, generation);
    }

    // ---- members and their ids ----

    private String newMemberId(GroupMember joining) {
        return memberId(joining, new Uuid(env.random().nextLong(), env.random().nextLong()));
    }

    static String memberId(GroupMember joining, Uuid suffix) {
        return (joining.isStatic() ? joining.groupInstanceId() : joining.clientId()) + "-" + suffix;
    }

    private Errors memberError(String memberId, String groupInstanceId) {
        var known = group.metadata().members().get(memberId);
        if (groupInstanceId != null && (known == null || !groupInstanceId.equals(known.groupInstanceId()))) {
            var current = memberWithInstance(groupInstanceId);
            if (current.isPresent() && !current.get().memberId().equals(memberId)) {
                return Errors.FENCED_INSTANCE_ID;                        // another process uses this name now
            }
        }
        return group.hasMember(memberId) ? Errors.NONE : Errors.UNKNOWN_MEMBER_ID;
    }

    private Optional<GroupMember> memberWithInstance(String groupInstanceId) {
        return group.metadata().members().values().stream()
                .filter(member -> groupInstanceId.equals(member.groupInstanceId())).findFirst();
    }

    private boolean isFull() {
        return group.metadata().members().size() >= settings.get(GroupSettings.GROUP_MAX_SIZE);
    }

    // ---- effects ----

    private void perform(List<GroupEffect> effects) {
        performUpToSave(effects);
        scheduleTick();
    }

    /** The effects after a {@link Save} wait until the group is stored. */
    private void performUpToSave(List<GroupEffect> effects) {
        for (int i = 0; i < effects.size(); i++) {
            switch (effects.get(i)) {
                case Answer answer -> answer(answer);
                case Save save -> {
                    var afterwards = new ArrayList<>(effects.subList(i + 1, effects.size()));
                    afterSave = afterwards;
                    store.save(groupId, save.group(), error -> stored(error, afterwards));
                    return;
                }
            }
        }
    }

    private void stored(Errors error, List<GroupEffect> afterwards) {
        if (afterSave == afterwards) {
            afterSave = null;
            waitingForSave.forEach(then -> loop.submit(() -> then.accept(error)));
            waitingForSave.clear();
        }
        if (stopped) {
            return;                             // its id may belong to a group of another kind by now
        }
        if (error == Errors.NONE) {
            isInDoubt = false;
            perform(afterwards);
        } else {
            log.accept("returns to its last stored generation, because storing it has failed with " + error);
            answerAll(error);
            restore();                          // the members will be refused, and join again
        }
    }

    /** The store also has records that are not committed, so the group is saved again before a member gets its partitions. */
    private void restore() {
        isInDoubt = true;
        group = new TimedGroup(nowMs(), store.saved(groupId), initialDelayMs(), log);
        scheduleTick();
    }

    /** Ends the group, because it was deleted, or has another coordinator or protocol now. Waiting requests get {@code error}. */
    void stop(Errors error) {
        stopped = true;
        if (timer != null) {
            timer.cancel();
        }
        answerAll(error);
    }

    // ---- requests that wait ----

    /** An earlier request of the member is answered first; the member has probably lost that connection. */
    private void waitFor(String memberId, Consumer<Answer> then) {
        answer(new Answer(memberId, Errors.REBALANCE_IN_PROGRESS, group.metadata()));
        waiting.put(memberId, then);
        if (afterSave != null) {
            afterSave.removeIf(effect -> effect instanceof Answer old && old.memberId().equals(memberId));
        }
    }

    private void answer(Answer answer) {
        var request = waiting.remove(answer.memberId());
        if (request != null) {
            request.accept(answer);
        }
    }

    private void answerAll(Errors error) {
        List.copyOf(waiting.keySet()).forEach(memberId -> answer(new Answer(memberId, error, group.metadata())));
    }

    // ---- time ----

    /** Heartbeats only postpone the next deadline, so they leave the timer as it is. A tick that comes too early does nothing. */
    private void scheduleTick() {
        var nextMs = group.nextTickMs();
        if (stopped || nextMs >= timerMs) {
            return;
        }
        if (timer != null) {
            timer.cancel();
        }
        timerMs = nextMs;
        timer = loop.schedule(nextMs - nowMs(), () -> {
            var dueMs = nowMs();
            pacer.run(() -> tick(dueMs));
        });
    }

    private void tick(long dueMs) {
        timerMs = NEVER;
        if (!stopped) {
            perform(group.tick(nowMs(), dueMs));
        }
    }

    private int initialDelayMs() {
        return settings.get(GroupSettings.GROUP_INITIAL_REBALANCE_DELAY_MS);
    }

    private long nowMs() {
        return TimeUnit.NANOSECONDS.toMillis(env.clock().nanos());
    }
}
