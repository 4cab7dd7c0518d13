package minibroker.security;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourceType;

/**
 * Decides whether a user may do something. When the ACLs change, the broker creates a new authorizer.
 *
 * <p><b>Invariant:</b> a user who is no super user can do only what an ACL allows and no ACL denies, in whatever order the ACLs
 * come. The one exception is a resource that no ACL is about, for any user. Kafka: {@code StandardAuthorizerData}.
 */
public final class Authorizer {
    // lesson-member::step1[]
    // tag::index[]
    /** What an ACL is about. */
    private record Resources(ResourceType type, PatternType patternType, String name) {}

    private final Map<Resources, List<Acl>> byResources = new LinkedHashMap<>();
    private final SortedSet<Integer> prefixLengths = new TreeSet<>();
    // end::index[]
    private final Set<String> superUsers;
    private final boolean allowIfNoAcl;
    // end::step1

    /**
     * @param acls         all ACLs of the cluster, in any order
     * @param superUsers   those who may do everything, such as {@code User:admin}
     * @param allowIfNoAcl the answer for a resource that no ACL is about: {@code allow.everyone.if.no.acl.found}
     */
    public Authorizer(Collection<Acl> acls, Set<String> superUsers, boolean allowIfNoAcl) {
        // lesson::step1[todo="keep what you will need for the decisions"]
        this.superUsers = superUsers;
        this.allowIfNoAcl = allowIfNoAcl;
        for (var acl : acls) {
            var resources = new Resources(acl.resourceType(), acl.patternType(), acl.name());
            byResources.computeIfAbsent(resources, any -> new ArrayList<>()).add(acl);
            if (acl.patternType() == PatternType.PREFIXED) {
                prefixLengths.add(acl.name().length());
            }
        }
        // end::step1
    }

    /** Returns true if the action is allowed. The broker asks this for nearly every request. */
    // tag::allows[]
    public boolean allows(Action action) {
        // lesson::step1[todo="which ACLs have a say here, and which of them wins?"]
        if (superUsers.contains(action.user())) {
            return true;
        }
        var acls = aclsAbout(action.resourceType(), action.name());
        if (acls.isEmpty()) {
            return allowIfNoAcl;
        }
        var answers = acls.stream().filter(acl -> applies(acl, action)).map(Acl::permission).toList();
        return answers.contains(AclPermissionType.ALLOW) && !answers.contains(AclPermissionType.DENY);
        // end::step1
    }
    // end::allows[]
    // lesson-member::step1[]

    /** Looks up the name, the wildcard and the prefixes of the name, so the time does not depend on the number of other ACLs. */
    // tag::about[]
    private List<Acl> aclsAbout(ResourceType type, String name) {
        var acls = new ArrayList<>(find(type, PatternType.LITERAL, name));
        acls.addAll(find(type, PatternType.LITERAL, Acl.ANY));
        for (int length : prefixLengths.headSet(name.length() + 1)) {
            acls.addAll(find(type, PatternType.PREFIXED, name.substring(0, length)));
        }
        return acls;
    }
    // end::about[]

    private List<Acl> find(ResourceType type, PatternType patternType, String name) {
        return byResources.getOrDefault(new Resources(type, patternType, name), List.of());
    }

    // tag::applies[]
    private static boolean applies(Acl acl, Action action) {
        var isForUser = acl.user().equals(action.user()) || acl.user().equals(Acl.ANY_USER);
        return isForUser && acl.coversHost(action.host()) && Operations.covers(acl, action.operation());
    }
    // end::applies[]
    // end::step1
}
