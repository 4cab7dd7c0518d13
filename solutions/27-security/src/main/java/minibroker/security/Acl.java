package minibroker.security;

import java.util.Comparator;
import minibroker.wire.StorableTexts;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.server.authorizer.internals.CidrUtils;

/**
 * One rule of an access control list: this user, from this host, is allowed or denied this operation on these resources.
 * Kafka: {@code StandardAcl}.
 *
 * @param patternType {@code LITERAL}: the resource with this name, or all of its type if the name is {@link #ANY};
 *                    {@code PREFIXED}: all whose names begin with this one
 * @param user        such as {@code User:alice}, or {@link #ANY_USER}
 * @param host        an IP address, a range such as {@code 10.0.0.0/8}, or {@link #ANY}
 * @param operation   may be {@code ALL}
 */
public record Acl(ResourceType resourceType, PatternType patternType, String name, String user, String host,
        AclOperation operation, AclPermissionType permission) implements Comparable<Acl> {
    public static final String ANY = "*";
    public static final String ANY_USER = "User:*";

    private static final Comparator<Acl> ORDER = Comparator.comparing(Acl::resourceType).thenComparing(Acl::patternType)
            .thenComparing(Acl::name).thenComparing(Acl::user).thenComparing(Acl::host).thenComparing(Acl::operation)
            .thenComparing(Acl::permission);

    public Acl {
        name = StorableTexts.shortened(name);
        user = StorableTexts.shortened(user);
        host = StorableTexts.shortened(host);
    }

    /** Returns true if this rule is about clients at that IP address. */
    public boolean coversHost(String address) {
        return host.equals(ANY) || host.equals(address) || CidrUtils.isInRange(address, host);
    }

    @Override
    public int compareTo(Acl other) {
        return ORDER.compare(this, other);
    }
}
