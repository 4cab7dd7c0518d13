package minibroker.security;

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
    // tag::covers[]
    public static boolean covers(Acl acl, AclOperation wanted) {
        // lesson::step2[todo="which operations does this ACL allow, or deny?"]
        if (acl.operation() == wanted || acl.operation() == AclOperation.ALL) {
            return true;
        }
        return acl.permission() == AclPermissionType.ALLOW && switch (acl.operation()) {
            case READ, WRITE, DELETE, ALTER -> wanted == AclOperation.DESCRIBE;
            case ALTER_CONFIGS -> wanted == AclOperation.DESCRIBE_CONFIGS;
            default -> false;
        };
        // end::step2
    }
    // end::covers[]
}
