package minibroker.group;

import java.util.Collection;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.protocol.Errors;

/**
 * A group of any kind. All kinds are listed and deleted with the same requests, and have their offsets in the same place. These
 * methods are all that those requests need. Classic groups have an adapter, {@link ClassicGroupAdapter}, and lab 30 adds a second
 * kind. Kafka uses the same name.
 */
public interface Group {
    /** Returns the name of its kind, as ListGroups shows it. */
    String type();

    /** Returns what its members are, as ListGroups shows it: "consumer", for example. */
    String protocolType();

    /** Returns the name of its state, as ListGroups shows it. */
    String stateName();

    boolean hasMembers();

    /** Returns a test for the topics to which a member is subscribed now. Call this once for each request: it may be slow. */
    Predicate<String> subscribedTopics();

    /**
     * Returns {@code NONE} if offsets of these partitions may be committed.
     *
     * @param epoch a generation or a member epoch; -1 for a client that is no member
     */
    Errors commitError(String memberId, String groupInstanceIdOrNull, int epoch, Collection<TopicPartition> partitions);

    /** Returns the oldest version of OffsetCommit that its members may use. */
    default int oldestCommitVersion() {
        return 0;
    }

    /** Returns true for a member of the classic protocol in a group of another kind. It may use all versions of OffsetCommit. */
    default boolean hasClassicMember(String memberId) {
        return false;
    }

    /** Returns {@code NONE} if committed offsets may be read. A client that is no member has no id, and the epoch -1. */
    default Errors fetchError(String memberIdOrNull, int memberEpoch) {
        return Errors.NONE;
    }

    /** Returns {@code NONE} if the offsets of topics to which it is not subscribed may be deleted. */
    Errors offsetDeleteError();

    /** Returns true if its offsets must not expire, because it has members that the {@link GroupStore} does not know. */
    boolean holdsOffsets();

    /** Returns when a member last came or went, by the wall clock, or -1 if the {@link GroupStore} knows that itself. */
    default long lastChangeMs() {
        return -1;
    }

    /** Deletes a group that has no members, with its offsets. Calls {@code then} once. */
    void delete(Consumer<Errors> then);
}
