package minibroker.wire;

import java.util.Collection;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.security.auth.KafkaPrincipal;

/** Decides what a client is allowed to do. Handlers call it, because a request may be allowed for some of its topics only. */
public interface Access {
    /** Allows everything. Lab 27 adds permissions. */
    Access ALLOW_ALL = (who, operation, type, name) -> true;

    boolean allows(KafkaPrincipal who, AclOperation operation, ResourceType type, String name);

    /** Returns true if there is any name for which {@link #allows} is true. This default tries only the names that exist. */
    default boolean allowsAny(KafkaPrincipal who, AclOperation operation, ResourceType type, Collection<String> existing) {
        return existing.stream().anyMatch(name -> allows(who, operation, type, name));
    }

    /** Returns the user of the connection. */
    default KafkaPrincipal principal() {
        return KafkaPrincipal.ANONYMOUS;
    }
}
