package minibroker.security;

import java.util.Collection;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import minibroker.wire.Access;
import minibroker.wire.ApiContext;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.security.auth.KafkaPrincipal;

/** The client at the other end of one connection: who it is, and so what it may do. Loop thread only. */
final class Caller implements Access {
    private final PausingConnection connection;
    private final Permissions permissions;                      // null without an authorizer
    private final BiConsumer<String, String> refusals;
    private final String host;
    private KafkaPrincipal principal = KafkaPrincipal.ANONYMOUS;
    private Action lastDenial;

    /** @param refusals takes the host and the reason */
    Caller(PausingConnection connection, Permissions permissions, BiConsumer<String, String> refusals) {
        this.connection = connection;
        this.permissions = permissions;
        this.refusals = refusals;
        var address = connection.remoteAddress();              // a simulated client has a name, but no IP address
        this.host = address.isUnresolved() ? address.getHostString() : address.getAddress().getHostAddress();
    }

    /** Returns the client of a request that has come through a {@link ClientAcceptor}. */
    static Caller of(ApiContext context) {
        return (Caller) context.access();
    }

    PausingConnection connection() {
        return connection;
    }

    void identify(String name) {
        principal = new KafkaPrincipal(KafkaPrincipal.USER_TYPE, name);
    }

    @Override
    public KafkaPrincipal principal() {
        return principal;
    }

    @Override
    public boolean allows(KafkaPrincipal who, AclOperation operation, ResourceType type, String name) {
        return permissions == null || decide(permissions::allows, operation, type, name);
    }

    @Override
    public boolean allowsAny(KafkaPrincipal who, AclOperation operation, ResourceType type, Collection<String> existing) {
        return permissions == null || decide(permissions::allowsAny, operation, type, Acl.ANY);
    }

    private boolean decide(Predicate<Action> isAllowed, AclOperation operation, ResourceType type, String name) {
        var action = new Action(principal.toString(), host, operation, type, Objects.requireNonNullElse(name, ""));
        if (isAllowed.test(action)) {
            return true;
        }
        lastDenial = action;
        return false;
    }

    /** Returns the last action that was denied since the last call. */
    Optional<Action> takeLastDenial() {
        var denial = Optional.ofNullable(lastDenial);
        lastDenial = null;
        return denial;
    }

    void logRefusal(String why) {
        refusals.accept(host, why);
    }

    /** Logs the reason, and closes the connection. */
    void refuse(String why) {
        logRefusal(why);
        connection.end(why);
    }
}
