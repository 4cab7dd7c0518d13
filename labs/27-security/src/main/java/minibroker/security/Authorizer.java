package minibroker.security;

import static minibroker.runtime.TodoError.todo;

import java.util.Collection;
import java.util.Set;

/**
 * Decides whether a user may do something. When the ACLs change, the broker creates a new authorizer.
 *
 * <p><b>Invariant:</b> a user who is no super user can do only what an ACL allows and no ACL denies, in whatever order the ACLs
 * come. The one exception is a resource that no ACL is about, for any user. Kafka: {@code StandardAuthorizerData}.
 */
public final class Authorizer {
    /**
     * @param acls         all ACLs of the cluster, in any order
     * @param superUsers   those who may do everything, such as {@code User:admin}
     * @param allowIfNoAcl the answer for a resource that no ACL is about: {@code allow.everyone.if.no.acl.found}
     */
    public Authorizer(Collection<Acl> acls, Set<String> superUsers, boolean allowIfNoAcl) {
        throw todo("Lab 27, step 1: keep what you will need for the decisions");
    }

    /** Returns true if the action is allowed. The broker asks this for nearly every request. */
    public boolean allows(Action action) {
        throw todo("Lab 27, step 1: which ACLs have a say here, and which of them wins?");
    }
}
