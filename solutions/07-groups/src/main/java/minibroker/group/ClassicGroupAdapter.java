package minibroker.group;

import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.function.Consumer;
import java.util.function.Predicate;
import minibroker.group.GroupMetadata.State;
import org.apache.kafka.clients.consumer.internals.ConsumerProtocol;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.protocol.types.SchemaException;

/** Shows a classic group as a {@link Group}, so that {@link ClassicGroup} needs to know nothing about offsets and tools. */
record ClassicGroupAdapter(String groupId, CoordinatedGroup group, GroupCoordinator coordinator) implements Group {
    @Override
    public String type() {
        return "classic";
    }

    @Override
    public String protocolType() {
        return group.metadata().protocolType();
    }

    @Override
    public String stateName() {
        return group.metadata().state().toString();
    }

    @Override
    public boolean hasMembers() {
        return group.state() != State.EMPTY;
    }

    /** A member names the same topics for each protocol, so the first one is enough. */
    @Override
    public Predicate<String> subscribedTopics() {
        var topics = new LinkedHashSet<String>();
        try {
            for (var member : group.metadata().members().values()) {
                var subscription = member.protocols().values().iterator().next().duplicate();
                topics.addAll(ConsumerProtocol.deserializeConsumerProtocolSubscription(subscription).topics());
            }
            return topics::contains;
        } catch (SchemaException e) {
            return topic -> true;                                   // a subscription that cannot be read may include any topic
        }
    }

    @Override
    public Errors commitError(String memberId, String groupInstanceIdOrNull, int epoch, Collection<TopicPartition> partitions) {
        return group.commitError(memberId, groupInstanceIdOrNull, epoch);
    }

    /** Only the subscriptions of consumers can be read. */
    @Override
    public Errors offsetDeleteError() {
        var isKnown = group.metadata().members().isEmpty() || protocolType().equals(ConsumerProtocol.PROTOCOL_TYPE);
        return isKnown ? Errors.NONE : Errors.NON_EMPTY_GROUP;
    }

    @Override
    public boolean holdsOffsets() {
        return false;
    }

    @Override
    public void delete(Consumer<Errors> then) {
        coordinator.deleteClassic(groupId, then);
    }
}
