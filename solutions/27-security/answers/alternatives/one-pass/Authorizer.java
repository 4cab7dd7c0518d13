package minibroker.security;

import java.util.Collection;
import java.util.List;
import java.util.Set;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;

/** Another answer: it has no index, and goes through all ACLs once. */
public final class Authorizer {
    private final List<Acl> acls;
    private final Set<String> superUsers;
    private final boolean allowIfNoAcl;

    public Authorizer(Collection<Acl> acls, Set<String> superUsers, boolean allowIfNoAcl) {
        this.acls = List.copyOf(acls);
        this.superUsers = superUsers;
        this.allowIfNoAcl = allowIfNoAcl;
    }

    public boolean allows(Action action) {
        if (superUsers.contains(action.user())) {
            return true;
        }
        var hasAcl = false;
        var isAllowed = false;
        for (var acl : acls) {
            if (!isAbout(acl, action)) {
                continue;
            }
            hasAcl = true;
            if (List.of(action.user(), Acl.ANY_USER).contains(acl.user()) && acl.coversHost(action.host())
                    && Operations.covers(acl, action.operation())) {
                if (acl.permission() == AclPermissionType.DENY) {
                    return false;
                }
                isAllowed = true;
            }
        }
        return hasAcl ? isAllowed : allowIfNoAcl;
    }

    private static boolean isAbout(Acl acl, Action action) {
        return acl.resourceType() == action.resourceType() && (acl.patternType() == PatternType.PREFIXED
                ? action.name().startsWith(acl.name()) : acl.name().equals(action.name()) || acl.name().equals(Acl.ANY));
    }
}
