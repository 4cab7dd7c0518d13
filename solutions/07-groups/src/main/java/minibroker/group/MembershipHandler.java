package minibroker.group;

import java.nio.ByteBuffer;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import minibroker.group.CoordinatedGroup.Leaving;
import minibroker.group.GroupEffect.Answer;
import minibroker.group.GroupMetadata.State;
import minibroker.runtime.Settings;
import minibroker.wire.ApiContext;
import minibroker.wire.Responder;
import minibroker.wire.StorableTexts;
import org.apache.kafka.clients.consumer.internals.ConsumerProtocol;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.message.HeartbeatResponseData;
import org.apache.kafka.common.message.JoinGroupRequestData;
import org.apache.kafka.common.message.JoinGroupResponseData;
import org.apache.kafka.common.message.JoinGroupResponseData.JoinGroupResponseMember;
import org.apache.kafka.common.message.LeaveGroupResponseData.MemberResponse;
import org.apache.kafka.common.message.SyncGroupRequestData;
import org.apache.kafka.common.message.SyncGroupResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.protocol.types.SchemaException;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.HeartbeatRequest;
import org.apache.kafka.common.requests.HeartbeatResponse;
import org.apache.kafka.common.requests.JoinGroupRequest;
import org.apache.kafka.common.requests.JoinGroupResponse;
import org.apache.kafka.common.requests.LeaveGroupRequest;
import org.apache.kafka.common.requests.LeaveGroupResponse;
import org.apache.kafka.common.requests.SyncGroupRequest;
import org.apache.kafka.common.requests.SyncGroupResponse;
import org.apache.kafka.common.resource.ResourceType;

/** Answers the requests of members: JoinGroup, SyncGroup, Heartbeat, LeaveGroup. Each public method is an {@code ApiHandler}. */
public final class MembershipHandler {
    /**
     * The most metadata that a member may have. A group is stored as one record of at most 1 MiB, and if that fails, all its
     * members get an error. So we refuse such a member; Kafka does not. Several smaller ones can still be too large together.
     */
    private static final int MAX_METADATA_BYTES = 512 << 10;

    private final GroupCoordinator groups;
    private final Settings settings;

    public MembershipHandler(GroupCoordinator groups, Settings settings) {
        this.groups = groups;
        this.settings = settings;
    }

    /** Returns why a request about this group is refused before the group is asked. */
    public Errors error(ApiContext context, String groupId) {
        if (!context.allows(AclOperation.READ, ResourceType.GROUP, groupId)) {
            return Errors.GROUP_AUTHORIZATION_FAILED;
        }
        return groupId.isEmpty() ? Errors.INVALID_GROUP_ID : groups.availability(groupId);
    }

    // ---- JoinGroup ----

    public void join(ApiContext context, AbstractRequest body, Responder reply) {
        var request = ((JoinGroupRequest) body).data();
        var group = Optional.<CoordinatedGroup>empty();
        var error = joinError(context, request);
        var isNew = request.memberId().isEmpty();
        if (error == Errors.NONE && isNew && !canStoreNewId(context, request)) {
            error = Errors.INVALID_REQUEST;
        }
        if (error == Errors.NONE) {
            group = isNew ? Optional.of(groups.findOrCreate(request.groupId())) : groups.find(request.groupId());
            error = group.isPresent() ? Errors.NONE : Errors.UNKNOWN_MEMBER_ID;
        }
        if (error != Errors.NONE) {
            reply.reply(joinResponse(context, new JoinGroupResponseData().setMemberId(request.memberId()), error));
            return;
        }
        group.get().join(member(context, request), JoinGroupRequest.requiresKnownMemberId(context.apiVersion()),
                request.reason(), reply.guarded(answer -> reply.reply(joined(context, answer))));
    }

    /** Returns why a JoinGroup request is refused, whatever the group is like. */
    public Errors joinError(ApiContext context, JoinGroupRequestData request) {
        var error = error(context, request.groupId());
        if (error != Errors.NONE) {
            return error;
        }
        if (request.sessionTimeoutMs() < settings.get(GroupSettings.GROUP_MIN_SESSION_TIMEOUT_MS)
                || request.sessionTimeoutMs() > settings.get(GroupSettings.GROUP_MAX_SESSION_TIMEOUT_MS)) {
            return Errors.INVALID_SESSION_TIMEOUT;
        }
        if (request.protocols().stream().anyMatch(protocol -> protocol.metadata().length > MAX_METADATA_BYTES)) {
            return Errors.MESSAGE_TOO_LARGE;
        }
        if (request.protocolType().equals(ConsumerProtocol.PROTOCOL_TYPE)
                && !request.protocols().stream().allMatch(protocol -> textsFit(protocol.metadata()))) {
            return Errors.INVALID_REQUEST;
        }
        var supportsNothing = request.protocolType().isEmpty() || request.protocols().isEmpty();
        return supportsNothing ? Errors.INCONSISTENT_GROUP_PROTOCOL : Errors.NONE;
    }

    /** The texts in a subscription are stored one by one if the group changes to the newer protocol. */
    private static boolean textsFit(byte[] subscription) {
        if (subscription.length <= StorableTexts.ALWAYS_FITS) {
            return true;
        }
        try {
            var read = ConsumerProtocol.deserializeSubscription(ByteBuffer.wrap(subscription));
            return Stream.concat(read.topics().stream(), read.rackId().stream()).allMatch(StorableTexts::fits);
        } catch (SchemaException e) {
            return true;                                        // a group with such a member stays classic
        }
    }

    /** Returns whether a new member's id fits into a record. It's longer than the client id or instance id that it begins with. */
    public static boolean canStoreNewId(ApiContext context, JoinGroupRequestData request) {
        return StorableTexts.fits(CoordinatedGroup.memberId(member(context, request), Uuid.ZERO_UUID));
    }

    /** Returns what a member says of itself in this request. */
    public static GroupMember member(ApiContext context, JoinGroupRequestData request) {
        var protocols = new LinkedHashMap<String, ByteBuffer>();
        request.protocols().forEach(protocol -> protocols.putIfAbsent(protocol.name(), ByteBuffer.wrap(protocol.metadata())));
        return new GroupMember(request.memberId(), request.groupInstanceId(), context.request().clientId(),
                context.request().clientAddress.toString(), request.rebalanceTimeoutMs(), request.sessionTimeoutMs(),
                request.protocolType(), protocols, GroupMember.NOTHING);
    }

    private static JoinGroupResponse joined(ApiContext context, Answer answer) {
        var data = new JoinGroupResponseData().setMemberId(answer.memberId());
        if (answer.error() != Errors.NONE) {
            return joinResponse(context, data, answer.error());
        }
        var group = answer.group();
        data.setGenerationId(group.generation()).setProtocolType(group.protocolType()).setProtocolName(group.protocol())
                .setLeader(group.leader());
        if (answer.memberId().equals(group.leader())) {
            group.members().values().forEach(member -> data.members().add(new JoinGroupResponseMember()
                    .setMemberId(member.memberId())
                    .setGroupInstanceId(member.groupInstanceId())
                    .setMetadata(member.protocols().get(group.protocol()).array())));
            // A static leader has restarted in a stable group: all members keep their partitions (KIP-814).
            var keepsAssignment = group.state() == State.STABLE;
            data.setSkipAssignment(keepsAssignment && JoinGroupRequest.supportsSkippingAssignment(context.apiVersion()));
        }
        return joinResponse(context, data, Errors.NONE);
    }

    private static JoinGroupResponse joinResponse(ApiContext context, JoinGroupResponseData data, Errors error) {
        return new JoinGroupResponse(data.setErrorCode(error.code()), context.apiVersion());
    }

    // ---- SyncGroup ----

    public void sync(ApiContext context, AbstractRequest body, Responder reply) {
        var request = ((SyncGroupRequest) body).data();
        var error = error(context, request.groupId());
        var group = groups.find(request.groupId());
        if (error == Errors.NONE) {
            error = group.map(known -> protocolError(known.metadata(), request)).orElse(Errors.UNKNOWN_MEMBER_ID);
        }
        if (error != Errors.NONE) {
            reply.reply(new SyncGroupResponse(new SyncGroupResponseData().setErrorCode(error.code())));
            return;
        }
        var assignments = new LinkedHashMap<String, ByteBuffer>();
        request.assignments().forEach(each -> assignments.put(each.memberId(), ByteBuffer.wrap(each.assignment())));
        group.get().sync(request.memberId(), request.groupInstanceId(), request.generationId(), assignments,
                reply.guarded(answer -> reply.reply(new SyncGroupResponse(synced(answer)))));
    }

    /**
     * From version 5 on, a member repeats which protocol it was told. If it was removed, or has missed a generation, the group
     * itself rejects it, with an error after which it joins again. INCONSISTENT_GROUP_PROTOCOL would end the client.
     */
    private static Errors protocolError(GroupMetadata group, SyncGroupRequestData request) {
        if (!group.members().containsKey(request.memberId()) || request.generationId() != group.generation()) {
            return Errors.NONE;
        }
        var isOther = request.protocolType() != null && !request.protocolType().equals(group.protocolType())
                || request.protocolName() != null && group.protocol() != null && !request.protocolName().equals(group.protocol());
        return isOther ? Errors.INCONSISTENT_GROUP_PROTOCOL : Errors.NONE;
    }

    private static SyncGroupResponseData synced(Answer answer) {
        if (answer.error() != Errors.NONE) {
            return new SyncGroupResponseData().setErrorCode(answer.error().code());
        }
        var group = answer.group();
        return new SyncGroupResponseData().setProtocolType(group.protocolType()).setProtocolName(group.protocol())
                .setAssignment(group.members().get(answer.memberId()).assignment().array());
    }

    // ---- Heartbeat ----

    public void heartbeat(ApiContext context, AbstractRequest body, Responder reply) {
        var request = ((HeartbeatRequest) body).data();
        var error = error(context, request.groupId());
        if (error == Errors.NONE) {
            error = groups.find(request.groupId())
                    .map(group -> group.heartbeat(request.memberId(), request.groupInstanceId(), request.generationId()))
                    .orElse(Errors.UNKNOWN_MEMBER_ID);
        } else if (error == Errors.COORDINATOR_LOAD_IN_PROGRESS) {
            error = Errors.NONE;                                       // whether the member is known turns out later
        }
        reply.reply(new HeartbeatResponse(new HeartbeatResponseData().setErrorCode(error.code())));
    }

    // ---- LeaveGroup ----

    /** Answers the last member only after the empty group is saved, or the next coordinator could wait for that member. */
    public void leave(ApiContext context, AbstractRequest body, Responder reply) {
        var request = (LeaveGroupRequest) body;
        var groupId = request.data().groupId();
        var error = error(context, groupId);
        var group = groups.find(groupId).filter(known -> error == Errors.NONE);
        var asked = request.members().stream()
                .map(each -> new Leaving(each.memberId(), each.groupInstanceId(), each.reason())).toList();
        var errors = group.map(known -> known.leave(asked)).orElse(Collections.nCopies(asked.size(), Errors.UNKNOWN_MEMBER_ID));
        var members = IntStream.range(0, asked.size()).mapToObj(i -> new MemberResponse().setMemberId(asked.get(i).memberId())
                .setGroupInstanceId(asked.get(i).groupInstanceId()).setErrorCode(errors.get(i).code())).toList();
        Consumer<Errors> answer = reply.guarded(outcome -> reply.reply(
                new LeaveGroupResponse(outcome == Errors.NONE ? members : List.of(), outcome, 0, context.apiVersion())));
        group.ifPresentOrElse(known -> known.whenSaved(answer), () -> answer.accept(error));
    }
}
