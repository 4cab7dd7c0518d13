package minibroker.reconciliation;

import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import minibroker.group.GroupMember;
import minibroker.metadata.MetadataImage;
import minibroker.wire.StorableTexts;
import org.apache.kafka.clients.consumer.ConsumerPartitionAssignor;
import org.apache.kafka.clients.consumer.ConsumerPartitionAssignor.Subscription;
import org.apache.kafka.clients.consumer.internals.ConsumerProtocol;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.protocol.types.SchemaException;

/**
 * What a classic member has sent in JoinGroup, beyond the fields of each {@link Member}. A classic coordinator only passes on the
 * bytes of subscriptions and assignments, but this one reads and writes them. Reading throws an IllegalArgumentException if
 * they are not in the format of Kafka's consumers.
 *
 * @param protocols its subscription for each of its assignors, the preferred one first; needed when the group is classic again
 */
record ClassicMemberMetadata(int sessionTimeoutMs, Map<String, ByteBuffer> protocols) {
    static final String PROTOCOL_TYPE = "consumer";

    /** Returns a classic member as a member of a group of this layer. */
    static Member memberOf(GroupMember classic) {
        var terms = new ClassicMemberMetadata(classic.sessionTimeoutMs(), classic.protocols());
        var subscription = terms.subscription();
        var rack = StorableTexts.shortened(subscription.rackId().orElse(null));
        var topics = Member.sorted(subscription.topics().stream().map(StorableTexts::shortened));
        return new Member(classic.groupInstanceId(), rack, classic.clientId(), classic.clientHost(), topics, "",
                classic.rebalanceTimeoutMs(), null, terms);
    }

    /** Returns the name of its preferred assignor. The member is told that the group uses it, although nobody runs it. */
    String protocol() {
        return protocols.keySet().iterator().next();
    }

    private Subscription subscription() {
        return read(protocols.get(protocol()), ConsumerProtocol::deserializeSubscription);
    }

    private static <T> T read(ByteBuffer bytes, Function<ByteBuffer, T> format) {
        try {
            return format.apply(bytes.duplicate());
        } catch (SchemaException e) {
            throw new IllegalArgumentException("a subscription or an assignment is not in the format of Kafka's consumers", e);
        }
    }

    /** Returns the partitions in an assignment that a leader has written. It must have nothing else. */
    static Set<Partition> assigned(ByteBuffer bytes, MetadataImage image) {
        var assignment = read(bytes, ConsumerProtocol::deserializeAssignment);
        if (assignment.userData() != null && assignment.userData().hasRemaining()) {
            throw new IllegalArgumentException("its assignor sends data of its own, which would be lost");
        }
        return byIds(assignment.partitions(), image);
    }

    /** Returns the partitions that it was still reading when it joined. An eager member has given up all of them. */
    Set<Partition> owned(MetadataImage image) {
        return byIds(subscription().ownedPartitions(), image);
    }

    /** Leaves out topics that were deleted. */
    private static Set<Partition> byIds(Collection<TopicPartition> partitions, MetadataImage image) {
        return Partition.sorted(partitions.stream().flatMap(each ->
                image.topic(each.topic()).map(topic -> new Partition(topic.id(), each.partition())).stream()).toList());
    }

    /** Returns the assignment that a leader would have written, in the version of this member's subscription. */
    ByteBuffer assignment(Set<Partition> partitions, MetadataImage image) {
        var named = partitions.stream().flatMap(each ->
                image.topic(each.topicId()).map(topic -> new TopicPartition(topic.name(), each.number())).stream()).toList();
        return ConsumerProtocol.serializeAssignment(new ConsumerPartitionAssignor.Assignment(named),
                ConsumerProtocol.deserializeVersion(protocols.get(protocol()).duplicate()));
    }
}
