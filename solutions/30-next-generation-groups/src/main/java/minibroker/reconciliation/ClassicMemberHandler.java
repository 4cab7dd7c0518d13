package minibroker.reconciliation;

import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.random.RandomGenerator;
import minibroker.group.GroupMember;
import minibroker.group.MembershipHandler;
import minibroker.wire.ApiContext;
import minibroker.wire.Responder;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.HeartbeatResponseData;
import org.apache.kafka.common.message.JoinGroupResponseData;
import org.apache.kafka.common.message.LeaveGroupResponseData.MemberResponse;
import org.apache.kafka.common.message.SyncGroupResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.HeartbeatRequest;
import org.apache.kafka.common.requests.HeartbeatResponse;
import org.apache.kafka.common.requests.JoinGroupRequest;
import org.apache.kafka.common.requests.JoinGroupResponse;
import org.apache.kafka.common.requests.LeaveGroupRequest;
import org.apache.kafka.common.requests.LeaveGroupResponse;
import org.apache.kafka.common.requests.SyncGroupRequest;
import org.apache.kafka.common.requests.SyncGroupResponse;
import org.apache.kafka.common.utils.Utils;

/**
 * Answers the requests of classic members in a group of this layer, and passes on those for other groups to {@code classic}.
 * Such a member is never the leader, and never waits for another member. Its three requests do the work of one heartbeat:
 *
 * <pre>
 *   Heartbeat   REBALANCE_IN_PROGRESS if the member can take a step towards its target
 *   JoinGroup   reports the partitions that it owns, and takes that step; its generation is its member epoch
 *   SyncGroup   fetches the partitions that it may read now
 * </pre>
 *
 * <p>Each public method is an {@code ApiHandler}. Kafka: {@code GroupMetadataManager.classicGroupJoinToConsumerGroup}.
 */
public record ClassicMemberHandler(ConsumerGroupCoordinator groups, RandomGenerator random, MembershipHandler classic) {

    /** Returns nothing if the group is not of this layer, or if {@code classic} will reject the request anyway. */
    private Optional<CoordinatedConsumerGroup> find(ApiContext context, String groupId) {
        return groups.coordinated(groupId).filter(found -> classic.error(context, groupId) == Errors.NONE);
    }

    // ---- JoinGroup ----

    /** An empty group becomes a classic one. */
    public void join(ApiContext context, AbstractRequest body, Responder reply) {
        var request = ((JoinGroupRequest) body).data();
        var group = groups.coordinated(request.groupId()).filter(found -> classic.joinError(context, request) == Errors.NONE);
        if (group.isPresent() && group.get().hasMembers()) {
            join(context, group.get(), MembershipHandler.member(context, request), reply);
        } else if (group.isPresent() && request.memberId().isEmpty() && MembershipHandler.canStoreNewId(context, request)) {
            groups.makeClassic(request.groupId(), reply.guarded(error -> {
                if (error == Errors.NONE) {
                    join(context, body, reply);                        // from the top, because others may have joined meanwhile
                } else {
                    reply.reply(body.getErrorResponse(0, error.exception()));
                }
            }));
        } else {
            classic.join(context, body, reply);
        }
    }

    private void join(ApiContext context, CoordinatedConsumerGroup group, GroupMember joining, Responder reply) {
        var isNew = joining.memberId().isEmpty();
        var memberId = isNew ? new Uuid(random.nextLong(), random.nextLong()).toString() : joining.memberId();
        var error = group.joinError(joining);
        if (error != Errors.NONE) {
            reply.reply(joined(context, error, new JoinGroupResponseData()));
        } else if (isNew && joining.groupInstanceId() == null && JoinGroupRequest.requiresKnownMemberId(context.apiVersion())) {
            reply.reply(joined(context, Errors.MEMBER_ID_REQUIRED, new JoinGroupResponseData().setMemberId(memberId)));
        } else {
            asHeartbeat(memberId, joining).ifPresentOrElse(
                    heartbeat -> group.join(heartbeat, reply.guarded(answer -> reply.reply(joined(context, answer.error(),
                            answer.error() != Errors.NONE ? new JoinGroupResponseData() : new JoinGroupResponseData()
                                    .setMemberId(memberId).setGenerationId(answer.epoch()).setProtocolType(joining.protocolType())
                                    .setProtocolName(heartbeat.changes().classic().protocol()))))),
                    () -> reply.reply(joined(context, Errors.INCONSISTENT_GROUP_PROTOCOL, new JoinGroupResponseData())));
        }
    }

    /** Returns nothing if the subscription cannot be read. */
    private Optional<Heartbeat> asHeartbeat(String memberId, GroupMember joining) {
        try {
            var member = ClassicMemberMetadata.memberOf(joining);
            return Optional.of(new Heartbeat(memberId, joining.memberId().isEmpty() ? Heartbeat.JOIN : Heartbeat.JOIN_AGAIN,
                    member, Optional.of(member.classic().owned(groups.image()))));
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    private static JoinGroupResponse joined(ApiContext context, Errors error, JoinGroupResponseData data) {
        return new JoinGroupResponse(data.setErrorCode(error.code()), context.apiVersion());
    }

    // ---- SyncGroup and Heartbeat ----

    public void sync(ApiContext context, AbstractRequest body, Responder reply) {
        var request = ((SyncGroupRequest) body).data();
        find(context, request.groupId()).ifPresentOrElse(group -> {
            var member = group.state().members().get(request.memberId());
            var error = Admission.syncError(group.state(), request.memberId(), request.groupInstanceId(), request.generationId(),
                    request.protocolType(), request.protocolName());
            if (error != Errors.NONE) {
                reply.reply(body.getErrorResponse(0, error.exception()));
                return;
            }
            group.sync(request.memberId(), reply.guarded(answer -> reply.reply(new SyncGroupResponse(answer.assigned()
                    .map(partitions -> new SyncGroupResponseData()
                            .setProtocolType(request.protocolType()).setProtocolName(request.protocolName())
                            .setAssignment(Utils.toArray(member.classic().assignment(partitions, groups.image()))))
                    .orElseGet(() -> new SyncGroupResponseData().setErrorCode(answer.error().code()))))));
        }, () -> classic.sync(context, body, reply));
    }

    public void heartbeat(ApiContext context, AbstractRequest body, Responder reply) {
        var request = ((HeartbeatRequest) body).data();
        find(context, request.groupId())
                .map(group -> group.classicHeartbeat(request.memberId(), request.groupInstanceId(), request.generationId()))
                .ifPresentOrElse(
                        error -> reply.reply(new HeartbeatResponse(new HeartbeatResponseData().setErrorCode(error.code()))),
                        () -> classic.heartbeat(context, body, reply));
    }

    // ---- LeaveGroup ----

    /** Removes members of both kinds, because Admin uses this request, too. It names a static member by its instance id alone. */
    public void leave(ApiContext context, AbstractRequest body, Responder reply) {
        var request = (LeaveGroupRequest) body;
        var group = find(context, request.data().groupId()).orElse(null);
        if (group == null) {
            classic.leave(context, body, reply);
            return;
        }
        var leaving = new TreeSet<String>();
        var results = request.members().stream().map(each -> {
            var memberId = !each.memberId().isEmpty() || each.groupInstanceId() == null ? each.memberId()
                    : group.state().memberWithInstance(each.groupInstanceId()).orElse("");
            var error = Admission.memberError(group.state(), memberId, each.groupInstanceId());
            if (error == Errors.NONE) {
                leaving.add(memberId);
            }
            return new MemberResponse().setMemberId(each.memberId()).setGroupInstanceId(each.groupInstanceId())
                    .setErrorCode(error.code());
        }).toList();
        group.remove(leaving, reply.guarded(error -> reply.reply(
                new LeaveGroupResponse(error == Errors.NONE ? results : List.of(), error, 0, context.apiVersion()))));
    }
}
