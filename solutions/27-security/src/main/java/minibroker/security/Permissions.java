package minibroker.security;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import minibroker.metadata.MetadataImage;
import org.apache.kafka.common.resource.PatternType;

/**
 * Keeps an {@link Authorizer} for the current ACLs.
 *
 * <p><b>Invariant:</b> until {@link #begin}, only super users are allowed anything. A node that starts has old ACLs or none, but
 * its controller listener must be open before it can get the current ones. Loop thread only.
 */
public final class Permissions {
    private static final int MAX_DECISIONS = 10_000;
    private static final int LONGEST_NAME = 249;                // that of a topic; a client can send much longer ones

    private final Map<Action, Boolean> decisions = new LinkedHashMap<>();      // of the current authorizer
    private final Set<String> superUsers;
    private final boolean allowIfNoAcl;
    private Supplier<MetadataImage> image = () -> MetadataImage.EMPTY;
    private Acls acls = Acls.in(MetadataImage.EMPTY);
    private Authorizer authorizer;

    public Permissions(Set<String> superUsers, boolean allowIfNoAcl) {
        this.superUsers = superUsers;
        this.allowIfNoAcl = allowIfNoAcl;
        this.authorizer = new Authorizer(acls.all(), superUsers, false);
    }

    /** Call this when the broker has caught up with the metadata. */
    public void begin(Supplier<MetadataImage> current) {
        image = current;
        acls = null;
    }

    /** Remembers its decisions, because a thousand users can have ACLs for one prefix, and a Fetch asks for each partition. */
    boolean allows(Action action) {
        var current = authorizer();
        if (decisions.size() == MAX_DECISIONS) {
            decisions.clear();
        }
        var mayRemember = action.name().length() <= LONGEST_NAME;
        return mayRemember ? decisions.computeIfAbsent(action, current::allows) : current.allows(action);
    }

    /**
     * Returns true if the action is allowed for some name, whether that exists or not. It is enough to try the action's own name
     * and one name for each ACL of the user: for a prefix, a name that no longer prefix can have. Kafka:
     * {@code Authorizer.authorizeByResourceType}.
     */
    boolean allowsAny(Action action) {
        return allows(action) || acls.all().stream()
                .filter(acl -> acl.user().equals(action.user()) || acl.user().equals(Acl.ANY_USER))
                .map(acl -> acl.patternType() == PatternType.PREFIXED ? acl.name() + Acl.ANY : acl.name())
                .map(name -> new Action(action.user(), action.host(), action.operation(), action.resourceType(), name))
                .anyMatch(this::allows);
    }

    private Authorizer authorizer() {
        var current = Acls.in(image.get());
        if (current != acls) {
            acls = current;
            decisions.clear();
            authorizer = new Authorizer(acls.all(), superUsers, allowIfNoAcl);
        }
        return authorizer;
    }
}
