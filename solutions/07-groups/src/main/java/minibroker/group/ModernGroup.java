package minibroker.group;

import java.util.Collection;
import java.util.function.Consumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.protocol.Errors;

/**
 * A group whose members use a later protocol than the classic one (lab 30). It is listed and deleted with the same requests as a
 * classic group, and has its offsets in the same place. These methods are all that those requests need. Kafka uses the same name.
 */
public interface ModernGroup {
    /** Returns the name of its protocol, as ListGroups shows it. */
    String type();

    /** Returns the name of its state, as ListGroups shows it. */
    String stateName();

    boolean hasMembers();

    boolean isSubscribedTo(String topic);

    /** Returns {@code NONE} if offsets of these partitions may be committed. A client that is no member has the epoch -1. */
    Errors commitError(String memberId, int memberEpoch, Collection<TopicPartition> partitions);

    /** Returns {@code NONE} if committed offsets may be read. A client that is no member has no id, and the epoch -1. */
    Errors fetchError(String memberIdOrNull, int memberEpoch);

    /** Deletes a group that has no members, with its offsets. Calls {@code then} once. */
    void delete(Consumer<Errors> then);
}
