package minibroker.security;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourceType;

/**
 * Decides whether a user may do something. The first line that applies is the answer:
 *
 * <pre>
 *   the user is a super user                        yes
 *   no ACL is about the resource, for any user      allowIfNoAcl
 *   an ACL denies it                                no
 *   an ACL allows it, or something that implies it  yes
 *   otherwise                                       no
 * </pre>
 *
 * <p>It is asked for each partition of each request, and a cluster can have many thousands of ACLs. When they change, the broker
 * creates a new authorizer. Kafka: {@code StandardAuthorizerData}.
 */
public final class Authorizer {
    /** What an ACL is about. */
    private record Resources(ResourceType type, PatternType patternType, String name) {}

    private final Map<Resources, List<Acl>> byResources = new LinkedHashMap<>();
    private final SortedSet<Integer> prefixLengths = new TreeSet<>();
    private final Set<String> superUsers;
    private final boolean allowIfNoAcl;

    /**
     * @param superUsers   such as {@code User:admin}
     * @param allowIfNoAcl the setting {@code allow.everyone.if.no.acl.found}
     */
    public Authorizer(Collection<Acl> acls, Set<String> superUsers, boolean allowIfNoAcl) {
        this.superUsers = superUsers;
        this.allowIfNoAcl = allowIfNoAcl;
        for (var acl : acls) {
            var resources = new Resources(acl.resourceType(), acl.patternType(), acl.name());
            byResources.computeIfAbsent(resources, any -> new ArrayList<>()).add(acl);
            if (acl.patternType() == PatternType.PREFIXED) {
                prefixLengths.add(acl.name().length());
            }
        }
    }

    /** Returns true if the action is allowed. */
    public boolean allows(Action action) {
        if (superUsers.contains(action.user())) {
            return true;
        }
        var acls = aclsAbout(action.resourceType(), action.name());
        if (acls.isEmpty()) {
            return allowIfNoAcl;
        }
        return acls.stream().noneMatch(acl -> denies(acl, action)) && acls.stream().anyMatch(acl -> grants(acl, action));
    }

    /** Looks up the name, the wildcard and the prefixes of the name, so the time does not depend on the number of other ACLs. */
    private List<Acl> aclsAbout(ResourceType type, String name) {
        var acls = new ArrayList<>(find(type, PatternType.LITERAL, name));
        acls.addAll(find(type, PatternType.LITERAL, Acl.ANY));
        for (int length : prefixLengths.headSet(name.length() + 1)) {
            acls.addAll(find(type, PatternType.PREFIXED, name.substring(0, length)));
        }
        return acls;
    }

    private List<Acl> find(ResourceType type, PatternType patternType, String name) {
        return byResources.getOrDefault(new Resources(type, patternType, name), List.of());
    }

    /** A denial implies nothing: a user who must not read a topic may still be allowed to describe it. */
    private static boolean denies(Acl acl, Action action) {
        return acl.permission() == AclPermissionType.DENY && names(acl, action.operation()) && isFor(acl, action);
    }

    private static boolean grants(Acl acl, Action action) {
        return acl.permission() == AclPermissionType.ALLOW
                && (names(acl, action.operation()) || implies(acl.operation(), action.operation())) && isFor(acl, action);
    }

    private static boolean names(Acl acl, AclOperation operation) {
        return acl.operation() == operation || acl.operation() == AclOperation.ALL;
    }

    private static boolean implies(AclOperation granted, AclOperation wanted) {
        return switch (granted) {
            case READ, WRITE, DELETE, ALTER -> wanted == AclOperation.DESCRIBE;
            case ALTER_CONFIGS -> wanted == AclOperation.DESCRIBE_CONFIGS;
            default -> false;
        };
    }

    private static boolean isFor(Acl acl, Action action) {
        return (acl.user().equals(action.user()) || acl.user().equals(Acl.ANY_USER)) && acl.coversHost(action.host());
    }
}
