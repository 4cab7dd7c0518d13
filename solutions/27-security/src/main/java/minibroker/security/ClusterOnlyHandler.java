package minibroker.security;

import minibroker.wire.ApiContext;
import minibroker.wire.ApiHandler;
import minibroker.wire.Responder;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.resource.Resource;
import org.apache.kafka.common.resource.ResourceType;

/** Passes a request on only if the client may do this operation on the cluster. */
public record ClusterOnlyHandler(AclOperation operation, ApiHandler next) implements ApiHandler {
    @Override
    public void handle(ApiContext context, AbstractRequest request, Responder reply) {
        if (context.allows(operation, ResourceType.CLUSTER, Resource.CLUSTER_NAME)) {
            next.handle(context, request, reply);
            return;
        }
        var refusal = request.getErrorResponse(0, Errors.CLUSTER_AUTHORIZATION_FAILED.exception());
        if (refusal == null) {                                  // Produce with acks=0 has no response
            reply.close("it is not allowed " + operation + " on the cluster");
        } else {
            reply.reply(refusal);
        }
    }
}
