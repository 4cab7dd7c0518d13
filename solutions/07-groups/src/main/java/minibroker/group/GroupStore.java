package minibroker.group;

import java.util.function.Consumer;
import org.apache.kafka.common.protocol.Errors;

/** Where groups are stored, so that their members can go on when the coordinator restarts or moves to another broker. */
public interface GroupStore {
    /** Stores nothing: after a restart all members join as new ones. */
    GroupStore NONE = new GroupStore() {
        @Override
        public Errors availability(String groupId) {
            return Errors.NONE;
        }

        @Override
        public boolean isLoading() {
            return false;
        }

        @Override
        public GroupMetadata saved(String groupId) {
            return GroupMetadata.NEW;
        }

        @Override
        public void save(String groupId, GroupMetadata group, Consumer<Errors> then) {
            then.accept(Errors.NONE);
        }

        @Override
        public void delete(String groupId, Consumer<Errors> then) {
            then.accept(Errors.NONE);
        }
    };

    /**
     * Returns whether this broker can answer for the group now: {@code NOT_COORDINATOR} if it is not its coordinator,
     * {@code COORDINATOR_LOAD_IN_PROGRESS} while the group is being read.
     */
    Errors availability(String groupId);

    /** Returns whether some groups of this coordinator are still being read. */
    boolean isLoading();

    /** Returns the group as a restart would find it. */
    GroupMetadata saved(String groupId);

    /** Stores a group that is {@code EMPTY} or {@code STABLE}. Calls {@code then} once: {@code NONE} when the group is safe. */
    void save(String groupId, GroupMetadata group, Consumer<Errors> then);

    /** Removes the group and everything that is stored with it. */
    void delete(String groupId, Consumer<Errors> then);

    /** Calls {@code then} once: with {@code NONE} when all earlier changes of the group are safe, including its deletion. */
    default void whenCommitted(String groupId, Consumer<Errors> then) {
        then.accept(Errors.NONE);
    }
}
