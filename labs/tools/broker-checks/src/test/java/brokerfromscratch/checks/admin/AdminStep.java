package brokerfromscratch.checks.admin;

import java.util.List;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.Resource;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;

/**
 * One admin request. There are few subjects and values, so that a request often undoes or repeats the one before it.
 *
 * @param subject a topic, or {@link #CLUSTER}
 * @param value   a number of partitions, a broker, or a setting's value, where 0 removes the setting
 */
public record AdminStep(Kind kind, String subject, int value, boolean validateOnly) {
    public static final String CLUSTER = Resource.CLUSTER_NAME;
    /** This topic is on the brokers 1 and 2. It's throttled, so that a move to broker 3 never ends. */
    public static final String MOVING = "moving";
    /** This topic is on all three brokers. */
    public static final String ELECTING = "electing";
    public static final List<String> SUBJECTS = List.of("alarms", "positions", CLUSTER, MOVING, ELECTING);
    public static final String USER = "gateway";
    public static final String QUOTA = "producer_byte_rate";
    public static final long RETENTION_UNIT_MS = TimeUnit.DAYS.toMillis(1);

    /** The nodes log in at their controller listeners. Clients are anonymous. */
    public static final String LOGIN_OF_NODES = "org.apache.kafka.common.security.plain.PlainLoginModule required "
            + "username=\"node\" password=\"secret\" user_node=\"secret\";";

    /** The sender and the brokers may do everything, unless {@link Kind#DENY} has taken it away. */
    public static final List<AclBinding> PERMISSIONS = List.of(
            acl(ResourceType.CLUSTER, CLUSTER, AclOperation.ALL, AclPermissionType.ALLOW),
            acl(ResourceType.TOPIC, ResourcePattern.WILDCARD_RESOURCE, AclOperation.ALL, AclPermissionType.ALLOW));

    /** {@code DENY} creates the {@link #denial}, and {@code ALLOW} deletes it. {@code ELECT} names no partition. */
    public enum Kind {
        CREATE_TOPIC, DELETE_TOPIC, ADD_PARTITIONS, SET_RETENTION, DENY, ALLOW, SET_QUOTA, SET_USER, DELETE_USER,
        MOVE, CANCEL_MOVE, LIST_MOVES, REORDER, ELECT
    }

    /**
     * What a broker has answered.
     *
     * @param count the number of deleted ACLs, listed moves or elected leaders
     */
    public record Answer(Errors error, int count) {
        public static Answer of(Errors error) {
            return new Answer(error, 0);
        }
    }

    /** Returns the ACL that forbids the sender to change the subject's settings and quotas. */
    public static AclBinding denial(String subject) {
        var type = subject.equals(CLUSTER) ? ResourceType.CLUSTER : ResourceType.TOPIC;
        return acl(type, subject, AclOperation.ALTER_CONFIGS, AclPermissionType.DENY);
    }

    private static AclBinding acl(ResourceType type, String name, AclOperation operation, AclPermissionType permission) {
        return new AclBinding(new ResourcePattern(type, name, PatternType.LITERAL),
                new AccessControlEntry("User:ANONYMOUS", "*", operation, permission));
    }

    /** Returns the replicas that a {@code MOVE} or a {@code REORDER} asks for. */
    public List<Integer> target() {
        return kind == Kind.MOVE ? List.of(1, 2, 3) : List.of(value, value % 3 + 1, (value + 1) % 3 + 1);
    }

    @Override
    public String toString() {
        return kind + " " + subject + " " + value + (validateOnly ? ", validating only" : "");
    }
}
