package brokerfromscratch.checks.cluster;

import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.ConsumerPartitionAssignor.Assignment;
import org.apache.kafka.clients.consumer.ConsumerPartitionAssignor.Subscription;
import org.apache.kafka.clients.consumer.internals.ConsumerProtocol;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.HeartbeatRequestData;
import org.apache.kafka.common.message.JoinGroupRequestData;
import org.apache.kafka.common.message.JoinGroupRequestData.JoinGroupRequestProtocol;
import org.apache.kafka.common.message.JoinGroupResponseData;
import org.apache.kafka.common.message.LeaveGroupRequestData;
import org.apache.kafka.common.message.LeaveGroupRequestData.MemberIdentity;
import org.apache.kafka.common.message.SyncGroupRequestData;
import org.apache.kafka.common.message.SyncGroupRequestData.SyncGroupRequestAssignment;
import org.apache.kafka.common.message.SyncGroupResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.utils.Utils;

/** The requests of one process of a {@link SimulatedMember} that uses the classic protocol. Each ends in its {@code work}. */
final class ClassicRequests {
    private final SimulatedMember member;
    private final boolean isCooperative;
    private String memberId = "";
    private boolean mustJoin = true;

    ClassicRequests(SimulatedMember member, boolean isCooperative) {
        this.member = member;
        this.isCooperative = isCooperative;
    }

    String memberId() {
        return memberId;
    }

    /** A member joins only when it has given up its partitions: all of them, or if it is cooperative, those that move. */
    void next() {
        if (mustJoin && member.assigned.containsAll(member.reading)) {
            join();
        } else {
            ask(ApiKeys.HEARTBEAT, 4, new HeartbeatRequestData().setGroupId(SimulatedMember.GROUP).setMemberId(memberId)
                    .setGroupInstanceId(member.instanceId()).setGenerationId(member.epoch), ignored -> member.work());
        }
    }

    /** A static member stops without a request. */
    void leave(Runnable then) {
        if (member.instanceId() != null) {
            then.run();
        } else {
            member.sendLeave(ApiKeys.LEAVE_GROUP, (short) 5, new LeaveGroupRequestData().setGroupId(SimulatedMember.GROUP)
                    .setMembers(List.of(new MemberIdentity().setMemberId(memberId))), then);
        }
    }

    private void join() {
        if (member.mayBeRemoved()) {
            member.dropEverything("was silent for too long");     // a mixed group would take it for a new member, as in Kafka
        }
        var request = new JoinGroupRequestData().setGroupId(SimulatedMember.GROUP).setMemberId(memberId)
                .setGroupInstanceId(member.instanceId()).setProtocolType(ConsumerProtocol.PROTOCOL_TYPE)
                .setSessionTimeoutMs(SimulatedMember.SESSION_MS).setRebalanceTimeoutMs(SimulatedMember.REBALANCE_TIMEOUT_MS);
        request.protocols().add(new JoinGroupRequestProtocol().setName("in-turn").setMetadata(Utils.toArray(
                ConsumerProtocol.serializeSubscription(new Subscription(List.of(member.topic), null, named(member.reading))))));
        ask(ApiKeys.JOIN_GROUP, 9, request, response -> sync((JoinGroupResponseData) response));
    }

    private void sync(JoinGroupResponseData joined) {
        memberId = joined.memberId();
        var request = new SyncGroupRequestData().setGroupId(SimulatedMember.GROUP).setMemberId(memberId)
                .setGroupInstanceId(member.instanceId()).setGenerationId(joined.generationId()).setAssignments(assign(joined));
        ask(ApiKeys.SYNC_GROUP, 5, request, response -> {
            var bytes = ByteBuffer.wrap(((SyncGroupResponseData) response).assignment());
            member.epoch = joined.generationId();
            member.receive(bytes.hasRemaining() ? numbers(ConsumerProtocol.deserializeAssignment(bytes).partitions()) : Set.of());
            mustJoin = !member.assigned.containsAll(member.reading);
            member.work();
        });
    }

    /** As the leader, deals out the partitions in turn. One that another member still owns goes to nobody in this generation. */
    private List<SyncGroupRequestAssignment> assign(JoinGroupResponseData joined) {
        var owned = new TreeMap<String, Set<Integer>>();
        joined.members().forEach(each -> owned.put(each.memberId(),
                numbers(ConsumerProtocol.deserializeSubscription(ByteBuffer.wrap(each.metadata())).ownedPartitions())));
        var ids = List.copyOf(owned.keySet());
        return ids.stream().map(id -> {
            var share = IntStream.range(0, SimulatedGroupsCheck.PARTITIONS).boxed()
                    .filter(number -> ids.get(number % ids.size()).equals(id))
                    .filter(number -> ids.stream().noneMatch(other -> !other.equals(id) && owned.get(other).contains(number)));
            return new SyncGroupRequestAssignment().setMemberId(id)
                    .setAssignment(Utils.toArray(ConsumerProtocol.serializeAssignment(new Assignment(named(share.toList())))));
        }).toList();
    }

    /** Calls {@code accepted} if the response arrives, and has no error. */
    private void ask(ApiKeys api, int version, ApiMessage request, Consumer<ApiMessage> accepted) {
        member.client.ask(api, (short) version, request, response -> {
            var arrived = response.filter(each -> !member.oneIn(8));
            var error = arrived.map(each -> each.errorCounts().keySet().iterator().next()).orElse(Errors.REQUEST_TIMED_OUT);
            if (error == Errors.NONE) {
                member.heard();
                accepted.accept(arrived.get().data());
                return;
            }
            if (error == Errors.MEMBER_ID_REQUIRED) {
                memberId = ((JoinGroupResponseData) arrived.get().data()).memberId();
            } else {
                failed(error);
            }
            member.work();
        });
    }

    private void failed(Errors error) {
        switch (error) {
            case REQUEST_TIMED_OUT -> { }
            case NOT_COORDINATOR, COORDINATOR_NOT_AVAILABLE, COORDINATOR_LOAD_IN_PROGRESS ->
                    member.client.disconnect("wrong broker");
            case REBALANCE_IN_PROGRESS -> {
                mustJoin = true;
                member.assigned = isCooperative ? member.assigned : Set.of();
            }
            case ILLEGAL_GENERATION, UNKNOWN_MEMBER_ID, FENCED_INSTANCE_ID -> {
                mustJoin = true;
                memberId = error == Errors.ILLEGAL_GENERATION ? memberId : "";
                member.dropEverything("gets " + error);
            }
            default -> throw new AssertionError(member + ", and gets " + error);
        }
    }

    private List<TopicPartition> named(Collection<Integer> numbers) {
        return numbers.stream().map(number -> new TopicPartition(member.topic, number)).toList();
    }

    private static Set<Integer> numbers(List<TopicPartition> partitions) {
        return new TreeSet<>(partitions.stream().map(TopicPartition::partition).toList());
    }
}
