package minibroker.transaction;

import java.util.List;
import java.util.function.Supplier;
import minibroker.group.GroupCoordinator;
import minibroker.metadata.MetadataImage;
import minibroker.offset.OffsetCoordinator;
import minibroker.wire.ApiContext;
import minibroker.wire.ApiHandler;
import minibroker.wire.Responder;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.OffsetFetchRequest;
import org.apache.kafka.common.resource.ResourceType;

/**
 * Proves that this broker is still the coordinator before it answers an OffsetFetch with {@code requireStable}. One that was cut
 * off and replaced has old offsets, and a program that continued there would repeat committed transactions.
 *
 * <p>The proof is a committed record, which takes time. It is made only in a cluster that uses transactions, for a group
 * without members. So a member can still get old offsets from a replaced coordinator, as in Kafka. Its generation doesn't fence
 * the repeated work, because a generation survives a failover.
 */
public record StableOffsetsHandler(Supplier<MetadataImage> image, GroupCoordinator groups, OffsetCoordinator offsets,
        ApiHandler next) implements ApiHandler {

    @Override
    public void handle(ApiContext context, AbstractRequest body, Responder reply) {
        var groupIds = inDoubt(context, (OffsetFetchRequest) body);
        Answers.<String, Errors>collect(reply, groupIds, offsets::confirmCoordinator, errors -> {
            if (errors.values().stream().allMatch(Errors.NONE::equals)) {
                next.handle(context, body, reply);
            } else {
                reply.reply(body.getErrorResponse(0, Errors.NOT_COORDINATOR.exception()));
            }
        });
    }

    private List<String> inDoubt(ApiContext context, OffsetFetchRequest request) {
        if (!request.requireStable() || image.get().brokers().size() == 1
                || image.get().topic(TransactionSettings.TOPIC).isEmpty()) {
            return List.of();
        }
        return request.groups().stream().map(group -> group.groupId()).filter(id -> groups.availability(id) == Errors.NONE)
                .filter(id -> context.allows(AclOperation.DESCRIBE, ResourceType.GROUP, id))
                .filter(id -> !groups.hasMembers(id)).toList();
    }
}
