package minibroker.group;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import minibroker.group.GroupMetadata.State;
import minibroker.runtime.Environment;
import minibroker.runtime.EventLoop;
import minibroker.runtime.Settings;
import org.apache.kafka.common.protocol.Errors;

/**
 * The groups that this broker coordinates. Whether it is the coordinator of a group, and whether it knows the group already,
 * is decided by the {@link GroupStore}. Loop thread only. Kafka: {@code GroupCoordinatorService}.
 */
public final class GroupCoordinator {
    private final EventLoop loop;
    private final Environment env;
    private final Settings settings;
    private final GroupStore store;
    private final Map<String, CoordinatedGroup> groups = new TreeMap<>();
    private Map<String, ModernGroup> modern = Map.of();

    public GroupCoordinator(EventLoop loop, Environment env, Settings settings, GroupStore store) {
        this.loop = loop;
        this.env = env;
        this.settings = settings;
        this.store = store;
    }

    /** Returns {@code NONE} if this broker can answer for the group, whether it exists or not; otherwise the error to answer. */
    public Errors availability(String groupId) {
        return store.availability(groupId);
    }

    /** Returns whether some groups are still missing in {@link #all}. */
    public boolean isLoading() {
        return store.isLoading();
    }

    public Optional<CoordinatedGroup> find(String groupId) {
        return Optional.ofNullable(groups.get(groupId));
    }

    /** A group that was saved continues where it was. Its members have a full session timeout for their next heartbeat. */
    public CoordinatedGroup findOrCreate(String groupId) {
        return groups.computeIfAbsent(groupId, id -> new CoordinatedGroup(id, loop, env, settings, store));
    }

    /** All classic groups by id: a live view. */
    public Map<String, CoordinatedGroup> all() {
        return Collections.unmodifiableMap(groups);
    }

    /** Sets a live view of the groups with another protocol. Their layer sees to it that no id is in both collections. */
    public void shareIdsWith(Map<String, ? extends ModernGroup> otherGroups) {
        modern = Collections.unmodifiableMap(otherGroups);
    }

    /** The groups with another protocol by id: a live view. */
    public Map<String, ModernGroup> modern() {
        return modern;
    }

    /** Returns the ids of the groups of all protocols. */
    public List<String> groupIds() {
        return Stream.concat(groups.keySet().stream(), modern.keySet().stream()).toList();
    }

    /** Returns whether the group exists and has members, with whatever protocol. */
    public boolean hasMembers(String groupId) {
        return modern.containsKey(groupId) ? modern.get(groupId).hasMembers()
                : find(groupId).filter(group -> group.state() != State.EMPTY).isPresent();
    }

    /** Deletes a group that has no members, with its offsets. */
    public void delete(String groupId, Consumer<Errors> then) {
        if (hasMembers(groupId)) {
            then.accept(Errors.NON_EMPTY_GROUP);
        } else if (modern.containsKey(groupId)) {
            modern.get(groupId).delete(then);
        } else if (groups.containsKey(groupId)) {
            deleteClassic(groupId, then);
        } else {
            then.accept(Errors.GROUP_ID_NOT_FOUND);
        }
    }

    private void deleteClassic(String groupId, Consumer<Errors> then) {
        store.delete(groupId, answer -> {
            // A member may have joined meanwhile.
            if (answer == Errors.NONE && groups.containsKey(groupId) && !hasMembers(groupId)) {
                groups.remove(groupId).stop();
            }
            then.accept(answer);
        });
    }

    /** Drops classic groups that have another coordinator or protocol now. Requests that wait are answered with an error. */
    public void drop(Predicate<String> groupIds) {
        for (var groupId : List.copyOf(groups.keySet())) {
            if (groupIds.test(groupId)) {
                groups.remove(groupId).stop();
            }
        }
    }
}
