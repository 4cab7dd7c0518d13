package minibroker;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import minibroker.runtime.Setting;
import minibroker.runtime.Settings;
import minibroker.security.ListenerProperties;
import minibroker.security.ListenerSecurity;
import minibroker.security.SecuritySettings;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.security.auth.KafkaPrincipal;

/**
 * The security of all listeners that a broker opens, and of the cluster as a whole.
 *
 * <p><b>Invariant:</b> the broker gives all protection that these settings ask for. Otherwise the constructor throws a
 * {@link ConfigException}, because a warning would be read too late.
 */
final class SecurityConfig {
    private static final String STANDARD_AUTHORIZER = "org.apache.kafka.metadata.authorizer.StandardAuthorizer";
    private static final List<String> PLUGINS =
            List.of("client.quota.callback.class", "create.topic.policy.class.name", "alter.config.policy.class.name");
    private static final List<String> OF_ZOOKEEPER = List.of("zookeeper.set.acl", "zookeeper.ssl.client.enable");

    private final Map<String, String> properties;
    private final Settings settings;
    private final Set<String> used = new TreeSet<>();
    private final Map<String, ListenerSecurity> byListener = new LinkedHashMap<>();
    private final List<String> notes = new ArrayList<>();

    /** @param hasPeers false for a single broker, which connects to nobody */
    SecurityConfig(Map<String, String> properties, Settings settings, ListenerConfig listeners, boolean hasPeers) {
        this.properties = properties;
        this.settings = settings;
        requireJoinedLines();
        var forAll = new ListenerProperties("", properties, used, UserFiles::loginModules);
        forAll.requireNoPlugin("", SecuritySettings.AUTHORIZER.name(), STANDARD_AUTHORIZER);
        PLUGINS.forEach(name -> forAll.requireNoPlugin("", name, ""));
        checkSuperUsers();

        var interBroker = listeners.interBroker(settings);
        for (var listener : listeners.bound()) {
            add(listener.name(), listeners, listener.name().equals(interBroker) ? SecuritySettings.INTER_BROKER_MECHANISM : null);
        }
        if (hasPeers) {
            checkBetweenNodes(of(interBroker), SecuritySettings.INTER_BROKER_MECHANISM);
        }
        for (var listener : listeners.controllers()) {
            add(listener.name(), listeners, SecuritySettings.CONTROLLER_MECHANISM);
            checkController(of(listener.name()), listener.equals(listeners.controller()));
        }
        if (listeners.controller() != null) {
            checkBetweenNodes(of(listeners.controller().name()), SecuritySettings.CONTROLLER_MECHANISM);
        } else if (hasPeers) {
            checkZooKeeper();
        }
        noteWhatIsIgnored();
    }

    ListenerSecurity of(String listener) {
        return byListener.get(listener);
    }

    Collection<ListenerSecurity> listeners() {
        return byListener.values();
    }

    boolean hasAuthorizer() {
        return !settings.get(SecuritySettings.AUTHORIZER).isEmpty();
    }

    boolean usesScram() {
        return isAnyListener(each -> each.mechanisms().keySet().stream().anyMatch(name -> !name.equals("PLAIN")));
    }

    Set<String> superUsers() {
        return Stream.of(settings.get(SecuritySettings.SUPER_USERS).split(";")).map(String::trim).filter(user -> !user.isEmpty())
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** Returns true for a property that has an effect here, although no {@link Setting} has its name. */
    boolean uses(String property) {
        return used.contains(property);
    }

    /** Returns remarks about settings that protect less than they may seem to. */
    List<String> notes() {
        return notes;
    }

    /** Each line of such a key would be the name of a property, and the warning about unknown ones would print it. */
    private void requireJoinedLines() {
        if (properties.keySet().stream().anyMatch(name -> name.startsWith("-----"))) {
            throw new ConfigException("a PEM text has several lines; end each but the last with a backslash");
        }
    }

    private void checkSuperUsers() {
        for (var user : hasAuthorizer() ? superUsers() : Set.<String>of()) {
            if (!user.matches("User:\\S.*") || user.matches("User:\\*|.*[,\\s]User:.*|.*\\$\\{.*")) {
                throw new ConfigException(SecuritySettings.SUPER_USERS.name(), user,
                        "No client is this user. Name each one, with semicolons between them: User:admin;User:node");
            }
        }
    }

    private void add(String name, ListenerConfig listeners, Setting<String> nodeMechanismOrNull) {
        var seen = new ListenerProperties(name, properties, used, UserFiles::loginModules);
        byListener.put(name, ListenerSecurity.of(listeners.protocolOf(name), seen,
                nodeMechanismOrNull == null ? null : settings.get(nodeMechanismOrNull)));
    }

    private void checkBetweenNodes(ListenerSecurity listener, Setting<String> mechanism) {
        if (listener.usesSasl() && !listener.mechanisms().containsKey(settings.get(mechanism))) {
            throw new ConfigException(mechanism.name(), settings.get(mechanism), "The nodes log in at the listener "
                    + listener.name() + ", so this must be one of its mechanisms, " + listener.mechanisms().keySet());
        }
        if (listener.usesSasl() && listener.nodeLogin().isEmpty()) {
            throw new ConfigException("the nodes log in at the listener %s; add username=\"NAME\" password=\"PASSWORD\" to its %s"
                    .formatted(listener.name(), "sasl.jaas.config for " + settings.get(mechanism)));
        }
        if (!listener.usesSasl() && !settings.get(mechanism).equals(mechanism.defaultValue())) {
            notes.add("%s has no effect: the nodes use the listener %s, which has no SASL".formatted(mechanism.name(), listener));
        }
        listener.nodeLogin().filter(login -> login.mechanism().equals("PLAIN"))
                .filter(login -> !listener.mechanisms().get("PLAIN").passwordOf(login.user())
                        .equals(Optional.of(login.password().value())))
                .ifPresent(login -> notes.add(("this node logs in as %s at the listener %s, where it has no user_%1$s with that "
                        + "password; other nodes with the same users will refuse it").formatted(login.user(), listener)));
    }

    /** Users and ACLs are in the metadata log, so everything else is only as safe as this listener. */
    private void checkController(ListenerSecurity controller, boolean isBetweenNodes) {
        var isProtected = hasAuthorizer() && !superUsers().contains(KafkaPrincipal.ANONYMOUS.toString());
        if (isBetweenNodes && !controller.usesSasl() && !controller.asksForCertificate() && isProtected) {
            throw new ConfigException(("the nodes would refuse each other, because they are ANONYMOUS on the listener %s; "
                    + "give it SASL or ssl.client.auth=required, and add the nodes to super.users").formatted(controller));
        }
        if (!controller.authenticates() && !isProtected && (hasAuthorizer() || isAnyListener(ListenerSecurity::authenticates))) {
            notes.add("anybody who reaches the listener %s can change the metadata, with users and ACLs".formatted(controller));
        }
    }

    /** Our client of ZooKeeper has no login, so anybody who reaches ZooKeeper can write the metadata. */
    private void checkZooKeeper() {
        if (hasAuthorizer() || usesScram()) {
            throw new ConfigException("with coordination=zookeeper, anybody who reaches ZooKeeper could change the "
                    + (hasAuthorizer() ? "ACLs of authorizer.class.name" : "users of SCRAM") + "; use controller.quorum.voters");
        }
        for (var name : OF_ZOOKEEPER) {
            if (properties.getOrDefault(name, "").trim().equalsIgnoreCase("true")) {
                throw new ConfigException(name, true, "This broker talks to ZooKeeper without TLS, login or ACLs");
            }
        }
    }

    private void noteWhatIsIgnored() {
        if (!hasAuthorizer() && !superUsers().isEmpty()) {
            notes.add("super.users has no effect without authorizer.class.name: every user may do everything");
        }
        noteUnless(hasAuthorizer(), "without authorizer.class.name", "allow.everyone.if.no.acl.found");
        noteUnless(isAnyListener(ListenerSecurity::usesTls), "without a listener with TLS", "ssl.keystore.location",
                "ssl.keystore.key", "ssl.client.auth");
        noteUnless(isAnyListener(ListenerSecurity::usesSasl), "without a listener with SASL", "sasl.enabled.mechanisms",
                "sasl.jaas.config", "connections.max.reauth.ms");
        noteUnless(isAnyListener(each -> each.asksForCertificate() && !each.usesSasl()),
                "without an SSL listener that has ssl.client.auth", "ssl.principal.mapping.rules");
        if (isSet("ssl.client.auth") && isAnyListener(each -> each.usesTls() && each.usesSasl() && !each.asksForCertificate())) {
            notes.add("as in Kafka, ssl.client.auth applies to SASL_SSL only as listener.name.NAME.ssl.client.auth");
        }
        byListener.values().stream().filter(each -> each.asksForCertificate() && !each.hasTrustStore()).forEach(each -> notes.add(
                "the listener %s has no ssl.truststore.location, so it accepts clients of each authority that the JDK trusts"
                        .formatted(each)));
    }

    private void noteUnless(boolean hasEffect, String when, String... names) {
        Stream.of(names).filter(name -> !hasEffect && isSet(name)).forEach(name -> notes.add(name + " has no effect " + when));
    }

    /** Returns true if a property asks for protection. Its default does not, and neither does allowing everyone. */
    private boolean isSet(String name) {
        return !properties.getOrDefault(name, "").trim().matches("(?i)|none|GSSAPI|DEFAULT|0|true");
    }

    private boolean isAnyListener(Predicate<ListenerSecurity> condition) {
        return byListener.values().stream().anyMatch(condition);
    }
}
