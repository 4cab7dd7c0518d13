package minibroker.security;

import static minibroker.runtime.TodoError.todo;

import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;

/**
 * Decides which operations an ACL is about. A client asks for a description before it reads or changes something, so a
 * permission for the second includes the first. Kafka: {@code StandardAuthorizerData.findResult}.
 */
public final class Operations {
    private Operations() {}

    /**
     * Returns true if the ACL has a say about this operation: it allows it, or it denies it. Users, hosts and resources do not
     * count here.
     *
     * @param wanted what a client wants to do; never {@code ALL}
     */
    public static boolean covers(Acl acl, AclOperation wanted) {
        throw todo("Lab 27, step 2: which operations does this ACL allow, or deny?");
    }
}
