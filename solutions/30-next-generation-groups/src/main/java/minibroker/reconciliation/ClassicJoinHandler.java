package minibroker.reconciliation;

import minibroker.wire.ApiContext;
import minibroker.wire.ApiHandler;
import minibroker.wire.Responder;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.JoinGroupRequest;
import org.apache.kafka.common.resource.ResourceType;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stands before the handler of JoinGroup, for a classic member that wants to join a group of this layer. If the group is empty,
 * it becomes a classic one; otherwise the member is rejected.
 *
 * <p>Kafka can have both kinds of members in one group. We behave as it does with
 * {@code group.consumer.migration.policy=disabled}.
 */
public record ClassicJoinHandler(ConsumerGroupCoordinator groups, ApiHandler next) implements ApiHandler {
    private static final Logger LOG = LoggerFactory.getLogger(ClassicJoinHandler.class);

    @Override
    public void handle(ApiContext context, AbstractRequest body, Responder reply) {
        var request = ((JoinGroupRequest) body).data();
        var groupId = request.groupId();
        var group = groups.find(groupId).filter(found -> groups.availability(groupId) == Errors.NONE
                && context.allows(AclOperation.READ, ResourceType.GROUP, groupId));
        if (group.isPresent() && !group.get().members().isEmpty()) {
            LOG.warn("a member is rejected: Group {} has members with group.protocol=consumer. Stop all of them before you start "
                    + "one with group.protocol=classic.", groupId);
            reply.reply(body.getErrorResponse(0, Errors.INCONSISTENT_GROUP_PROTOCOL.exception()));
        } else if (group.isPresent() && request.memberId().isEmpty()) {
            groups.makeClassic(groupId, error -> {
                if (error == Errors.NONE) {
                    handle(context, body, reply);                      // from the top, because others may have joined meanwhile
                } else {
                    reply.reply(body.getErrorResponse(0, error.exception()));
                }
            });
        } else {
            next.handle(context, body, reply);
        }
    }
}
