package minibroker.wire;

import java.util.Collection;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.requests.RequestContext;
import org.apache.kafka.common.resource.ResourceType;

/**
 * What a handler knows about a request in addition to its body: version, client, listener and permissions.
 *
 * @param request header, address, principal and listener, in the form that kafka-clients uses
 * @param access  call {@link #allows} instead
 */
public record ApiContext(RequestContext request, Access access) {
    public short apiVersion() {
        return request.apiVersion();
    }

    /** The name of the listener that the client uses. Responses contain addresses of that listener only. */
    public String listenerName() {
        return request.listenerName.value();
    }

    public boolean allows(AclOperation operation, ResourceType type, String name) {
        return access.allows(request.principal, operation, type, name);
    }

    /** See {@link Access#allowsAny}. */
    public boolean allowsAny(AclOperation operation, ResourceType type, Collection<String> existing) {
        return access.allowsAny(request.principal, operation, type, existing);
    }
}
