package minibroker.security;

import brokerfromscratch.testkit.random.OneOf;
import brokerfromscratch.testkit.security.AclWords;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** The random calls of step 1. */
public final class AuthorizerCalls {
    private final List<Acl> acls = new ArrayList<>();
    private final boolean allowIfNoAcl;
    private Authorizer authorizer;                      // null after a change, so that it is made for the next question

    public AuthorizerCalls(boolean allowIfNoAcl) {
        this.allowIfNoAcl = allowIfNoAcl;
    }

    /** Adds an ACL. The plural of a type stands for a prefix. */
    public void acl(@OneOf({"ALLOW", "DENY"}) String permission, @OneOf({"monitor", "*", "ships", "admin"}) String user,
            @OneOf({"READ", "WRITE", "ALL", "DESCRIBE"}) String operation,
            @OneOf({"topic", "topics", "group", "groups"}) String type, @OneOf({"a", "ab", "*", "abc", "A", "."}) String name,
            @OneOf({"*", "10.0.0.0/8", "192.168.0.7"}) String host) {
        acls.add(AclWords.acl(String.join(" ", permission, user, operation, type, name, "from", host)));
        authorizer = null;
    }

    /** Returns the decision. Until the next ACL, the same authorizer makes it. */
    public boolean allows(@OneOf({"monitor", "ships", "admin"}) String user,
            @OneOf({"READ", "WRITE", "DESCRIBE"}) String operation, @OneOf({"topic", "group"}) String type,
            @OneOf({"a", "ab", "abc", "ac", "ba", "*"}) String name,
            @OneOf({"10.1.2.3", "192.168.0.7"}) String host) {
        if (authorizer == null) {
            authorizer = new Authorizer(List.copyOf(acls), Set.of("User:admin"), allowIfNoAcl);
        }
        return authorizer.allows(AclWords.action(String.join(" ", user, operation, type, name, "from", host)));
    }
}
