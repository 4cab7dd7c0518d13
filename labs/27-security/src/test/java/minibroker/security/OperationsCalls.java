package minibroker.security;

import brokerfromscratch.testkit.random.OneOf;
import brokerfromscratch.testkit.security.AclWords;
import org.apache.kafka.common.acl.AclOperation;

/** The random calls of step 2. The other checks try all pairs of operations; these vary what must not count. */
public final class OperationsCalls {
    /** The plural of a type stands for a prefix. */
    public boolean covers(@OneOf({"ALLOW", "DENY"}) String permission, @OneOf({"ships", "*"}) String user,
            @OneOf({"READ", "ALL", "WRITE", "ALTER", "DELETE", "ALTER_CONFIGS", "CREATE", "DESCRIBE"}) String named,
            @OneOf({"topic", "topics", "group", "cluster", "transactional_id"}) String type, @OneOf({"a", "*"}) String name,
            @OneOf({"*", "10.0.0.0/8"}) String host, @OneOf({"DESCRIBE", "READ", "DESCRIBE_CONFIGS", "ALTER"}) String wanted) {
        return Operations.covers(AclWords.acl(String.join(" ", permission, user, named, type, name, "from", host)),
            AclOperation.valueOf(wanted));
    }
}
