package minibroker.reconciliation;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import minibroker.group.CoordinatorEvents;
import minibroker.reconciliation.CoordinatedConsumerGroup.Answer;
import minibroker.transaction.ClientPatterns;
import minibroker.wire.ApiContext;
import minibroker.wire.ApiHandler;
import minibroker.wire.Responder;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatResponseData;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatResponseData.TopicPartitions;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.ApiError;
import org.apache.kafka.common.requests.ConsumerGroupHeartbeatRequest;
import org.apache.kafka.common.requests.ConsumerGroupHeartbeatResponse;
import org.apache.kafka.common.resource.ResourceType;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Answers ConsumerGroupHeartbeat: rejects requests that are wrong whatever the group is like, and passes on the others. */
public final class ConsumerGroupHeartbeatHandler implements ApiHandler {
    private static final Logger LOG = LoggerFactory.getLogger(ConsumerGroupHeartbeatHandler.class);
    private static final int FIRST_VERSION_WITH_OWN_ID = 1;

    private final ConsumerGroupCoordinator groups;
    private final RandomGenerator random;
    private final TopicMatches matches = new TopicMatches();

    public ConsumerGroupHeartbeatHandler(ConsumerGroupCoordinator groups, RandomGenerator random) {
        this.groups = groups;
        this.random = random;
    }

    @Override
    public void handle(ApiContext context, AbstractRequest body, Responder reply) {
        var request = ((ConsumerGroupHeartbeatRequest) body).data();
        var refusal = forbidden(context, request).or(() -> invalid(context, request)).or(() -> impossible(request));
        if (refusal.isPresent()) {
            reply.reply(failed(refusal.get()));
            return;
        }
        var heartbeat = heartbeat(context, request);
        try {
            groups.heartbeat(request.groupId(), heartbeat, regex -> matching(context, regex), reply.guarded(answer ->
                    reply.reply(answer.error() == Errors.NONE ? accepted(request.groupId(), heartbeat, answer)
                            : failed(new ApiError(answer.error())))));
        } catch (Migration.Refusal e) {
            LOG.warn("group {}: a member is rejected. {}", CoordinatorEvents.printable(request.groupId()),
                    CoordinatorEvents.printable(e.getMessage()));
            reply.reply(failed(new ApiError(Errors.GROUP_ID_NOT_FOUND, e.getMessage())));
        }
    }

    // ---- refusals ----

    private static Optional<ApiError> forbidden(ApiContext context, ConsumerGroupHeartbeatRequestData request) {
        if (!context.allows(AclOperation.READ, ResourceType.GROUP, request.groupId())) {
            return Optional.of(new ApiError(Errors.GROUP_AUTHORIZATION_FAILED));
        }
        var topics = Objects.requireNonNullElse(request.subscribedTopicNames(), List.<String>of());
        return topics.stream().allMatch(topic -> mayDescribe(context, topic)) ? Optional.empty()
                : Optional.of(new ApiError(Errors.TOPIC_AUTHORIZATION_FAILED));
    }

    private static Optional<ApiError> invalid(ApiContext context, ConsumerGroupHeartbeatRequestData request) {
        var flaw = flaw(context, request);
        if (flaw != null) {
            return refusal(Errors.INVALID_REQUEST, flaw);
        }
        if (request.serverAssignor() != null && !Assignor.exists(request.serverAssignor())) {
            return refusal(Errors.UNSUPPORTED_ASSIGNOR, "group.remote.assignor must be one of " + List.of(Assignor.values()));
        }
        if (request.subscribedTopicRegex() != null && ClientPatterns.compile(request.subscribedTopicRegex()).isEmpty()) {
            return refusal(Errors.INVALID_REGULAR_EXPRESSION, "The pattern is too large, or not in the syntax of RE2.");
        }
        return Optional.empty();
    }

    /** Returns why the request is malformed, or null. */
    private static String flaw(ApiContext context, ConsumerGroupHeartbeatRequestData request) {
        var epoch = request.memberEpoch();
        var needsId = epoch != Heartbeat.JOIN || context.apiVersion() >= FIRST_VERSION_WITH_OWN_ID;
        if (Stream.of(request.groupId(), needsId ? request.memberId() : null, request.instanceId(), request.rackId())
                .anyMatch(id -> id != null && id.isBlank())) {
            return "The ids of group, member, instance and rack must not be empty.";
        }
        if (epoch < Heartbeat.LEAVE_FOR_A_WHILE || epoch == Heartbeat.LEAVE_FOR_A_WHILE && request.instanceId() == null) {
            return "The member epoch must be at least -1, or -2 with an instance id.";
        }
        var isComplete = request.rebalanceTimeoutMs() != Member.UNCHANGED && List.of().equals(request.topicPartitions())
                && (request.subscribedTopicNames() != null || request.subscribedTopicRegex() != null);
        return epoch != Heartbeat.JOIN || isComplete ? null
                : "A member joins with a rebalance timeout, a subscription, and an empty list of partitions.";
    }

    private Optional<ApiError> impossible(ConsumerGroupHeartbeatRequestData request) {
        var availability = groups.availability(request.groupId());
        return availability == Errors.NONE ? Optional.empty() : Optional.of(new ApiError(availability));
    }

    private static Optional<ApiError> refusal(Errors error, String message) {
        return Optional.of(new ApiError(error, message));
    }

    // ---- from the request to the response ----

    private Heartbeat heartbeat(ApiContext context, ConsumerGroupHeartbeatRequestData request) {
        var memberId = request.memberId().isEmpty() ? new Uuid(random.nextLong(), random.nextLong()).toString()
                : request.memberId();
        var topics = request.subscribedTopicNames() == null ? null : Member.sorted(request.subscribedTopicNames().stream());
        var changes = new Member(request.instanceId(), request.rackId(), context.request().clientId(),
                context.request().clientAddress.toString(), topics, request.subscribedTopicRegex(), request.rebalanceTimeoutMs(),
                request.serverAssignor(), null);
        return new Heartbeat(memberId, request.memberEpoch(), changes, Optional.ofNullable(request.topicPartitions())
                .map(owned -> Partition.sorted(owned.stream()
                        .flatMap(topic -> topic.partitions().stream().map(number -> new Partition(topic.topicId(), number)))
                        .toList())));
    }

    /** A regular expression selects only topics that the client may describe. */
    private List<String> matching(ApiContext context, String regex) {
        return matches.of(regex, groups.image()).stream().filter(topic -> mayDescribe(context, topic)).toList();
    }

    private static boolean mayDescribe(ApiContext context, String topic) {
        return context.allows(AclOperation.DESCRIBE, ResourceType.TOPIC, topic);
    }

    private ConsumerGroupHeartbeatResponse accepted(String groupId, Heartbeat heartbeat, Answer answer) {
        var intervalMs = groups.setting(groupId, ConsumerGroupSettings.HEARTBEAT_INTERVAL_MS);
        var data = new ConsumerGroupHeartbeatResponseData().setMemberId(heartbeat.memberId()).setMemberEpoch(answer.epoch())
                .setHeartbeatIntervalMs(heartbeat.isLeaving() ? 0 : intervalMs);
        answer.assigned().ifPresent(partitions -> {
            data.setAssignment(new ConsumerGroupHeartbeatResponseData.Assignment());
            Partition.byTopic(partitions).forEach((topicId, numbers) ->
                    data.assignment().topicPartitions().add(new TopicPartitions().setTopicId(topicId).setPartitions(numbers)));
        });
        return new ConsumerGroupHeartbeatResponse(data);
    }

    private static ConsumerGroupHeartbeatResponse failed(ApiError error) {
        return new ConsumerGroupHeartbeatResponse(new ConsumerGroupHeartbeatResponseData().setErrorCode(error.error().code())
                .setErrorMessage(error.message()));
    }
}
