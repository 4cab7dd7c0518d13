package minibroker.group;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import minibroker.runtime.Environment;
import minibroker.runtime.EventLoop;
import minibroker.runtime.Pacer;
import minibroker.runtime.Settings;
import minibroker.wire.ApiContext;
import minibroker.wire.PacedRequest;
import minibroker.wire.Responder;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.resource.ResourceType;

/**
 * The groups that this broker coordinates. Whether it is the coordinator of a group, and whether it knows the group already,
 * is decided by the {@link GroupStore}. Loop thread only. Kafka: {@code GroupCoordinatorService}.
 */
public final class GroupCoordinator {
    private final EventLoop loop;
    private final Environment env;
    private final Settings settings;
    private final GroupStore store;
    private final Pacer pacer;
    private final CoordinatorEvents events;
    private final Map<String, CoordinatedGroup> groups = new TreeMap<>();
    private final List<Map<String, ? extends Group>> otherKinds = new ArrayList<>();

    public GroupCoordinator(EventLoop loop, Environment env, Settings settings, GroupStore store) {
        this.loop = loop;
        this.env = env;
        this.settings = settings;
        this.store = store;
        this.pacer = newPacer();
        this.events = new CoordinatorEvents(loop, env.clock());
    }

    /** Returns where groups of all kinds log their rebalances. */
    public CoordinatorEvents events() {
        return events;
    }

    /** Returns the pacer for the requests and deadlines of all members. So a session does not end while its heartbeat waits. */
    public Pacer pacer() {
        return pacer;
    }

    /** Returns a pacer for one task with thousands of groups, for which the members should not wait. */
    public Pacer newPacer() {
        return new Pacer(env.clock()::nanos, loop::submit);
    }

    /** Answers for each group of a request, over several turns if there are many, and passes the results to {@code then}. */
    public <G, A> void answerEach(List<G> asked, Responder reply, Function<G, A> answer, Consumer<List<A>> then) {
        var answers = new ArrayList<A>();
        PacedRequest.forEach(asked, this::newPacer, reply, group -> answers.add(answer.apply(group)), () -> then.accept(answers));
    }

    /** Returns {@code NONE} if this broker can answer for the group, whether it exists or not; otherwise the error to answer. */
    public Errors availability(String groupId) {
        return store.availability(groupId);
    }

    /** Returns GROUP_AUTHORIZATION_FAILED if the client may not do this with the group, and otherwise its availability. */
    public Errors accessError(ApiContext context, AclOperation operation, String groupId) {
        var isAllowed = context.allows(operation, ResourceType.GROUP, groupId);
        return isAllowed ? availability(groupId) : Errors.GROUP_AUTHORIZATION_FAILED;
    }

    /** Returns whether some groups are still missing in {@link #all}. */
    public boolean isLoading() {
        return store.isLoading();
    }

    /** Returns the classic group with this id. */
    public Optional<CoordinatedGroup> find(String groupId) {
        return Optional.ofNullable(groups.get(groupId));
    }

    /** A group that was saved continues where it was. Its members have a full session timeout for their next heartbeat. */
    public CoordinatedGroup findOrCreate(String groupId) {
        return groups.computeIfAbsent(groupId, id -> new CoordinatedGroup(id, loop, pacer, env, settings, store, events));
    }

    /** All classic groups by id: a live view. */
    public Map<String, CoordinatedGroup> all() {
        return Collections.unmodifiableMap(groups);
    }

    /** Adds a live view of the groups of another kind. Their layer sees to it that no id belongs to two kinds. */
    public void shareIdsWith(Map<String, ? extends Group> otherGroups) {
        otherKinds.add(otherGroups);
    }

    /** Returns the group with this id, of whatever kind. */
    public Optional<Group> group(String groupId) {
        for (var kind : otherKinds) {
            if (kind.containsKey(groupId)) {
                return Optional.of(kind.get(groupId));
            }
        }
        return find(groupId).map(classic -> new ClassicGroupAdapter(groupId, classic, this));
    }

    /** Returns Kafka's message for GROUP_ID_NOT_FOUND, to a tool that has asked for a group of this type. */
    public String whyNotFound(String groupId, String type) {
        return "Group " + groupId + (group(groupId).isPresent() ? " is not a " + type + " group." : " not found.");
    }

    /** The same for a commit. Tools, and consumers that assign their partitions themselves, use epoch -1 and create it. */
    public Optional<Group> groupToCommit(String groupId, int epoch) {
        return group(groupId).or(() -> epoch >= 0 ? Optional.empty()
                : Optional.of(new ClassicGroupAdapter(groupId, findOrCreate(groupId), this)));
    }

    /** Returns the ids of the groups of all kinds. */
    public List<String> groupIds() {
        return Stream.concat(groups.keySet().stream(), otherKinds.stream().flatMap(kind -> kind.keySet().stream())).toList();
    }

    /** Returns whether the group exists and has members. */
    public boolean hasMembers(String groupId) {
        return group(groupId).filter(Group::hasMembers).isPresent();
    }

    /** Deletes a group that has no members, with its offsets. */
    public void delete(String groupId, Consumer<Errors> then) {
        if (hasMembers(groupId)) {
            then.accept(Errors.NON_EMPTY_GROUP);
        } else {
            group(groupId).ifPresentOrElse(group -> group.delete(then), () -> answerNotFound(groupId, then));
        }
    }

    /** A client that repeats a deletion takes this error for success, so the first attempt must be committed by then. */
    private void answerNotFound(String groupId, Consumer<Errors> then) {
        store.whenCommitted(groupId, error -> then.accept(error == Errors.NONE ? Errors.GROUP_ID_NOT_FOUND : error));
    }

    void deleteClassic(String groupId, Consumer<Errors> then) {
        store.delete(groupId, answer -> {
            // A member may have joined meanwhile.
            if (answer == Errors.NONE && groups.containsKey(groupId) && !hasMembers(groupId)) {
                groups.remove(groupId).stop(Errors.NOT_COORDINATOR);
            }
            then.accept(answer);
        });
    }

    /** Drops classic groups that have another coordinator or protocol now. Requests that wait are answered with an error. */
    public void drop(Predicate<String> groupIds) {
        for (var groupId : List.copyOf(groups.keySet())) {
            if (groupIds.test(groupId)) {
                groups.remove(groupId).stop(Errors.NOT_COORDINATOR);
            }
        }
    }

    /** Drops a classic group whose members continue in a group of another kind. Those that wait are told to join again. */
    public void handOver(String groupId) {
        groups.remove(groupId).stop(Errors.REBALANCE_IN_PROGRESS);
    }
}
