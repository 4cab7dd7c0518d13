package minibroker;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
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

        var interBroker = listeners.interBroker(settings);
        for (var listener : listeners.bound()) {
            add(listener.name(), listeners, listener.name().equals(interBroker) ? SecuritySettings.INTER_BROKER_MECHANISM : null);
        }
        if (hasPeers) {
            checkBetweenNodes(of(interBroker), SecuritySettings.INTER_BROKER_MECHANISM);
        }
        if (listeners.controller() != null) {
            add(listeners.controller().name(), listeners, SecuritySettings.CONTROLLER_MECHANISM);
            checkBetweenNodes(of(listeners.controller().name()), SecuritySettings.CONTROLLER_MECHANISM);
            checkController(of(listeners.controller().name()));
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
    }

    /** Users and ACLs are in the metadata log, so everything else is only as safe as this listener. */
    private void checkController(ListenerSecurity controller) {
        var isAnonymousSuper = superUsers().contains(KafkaPrincipal.ANONYMOUS.toString());
        if (!controller.usesSasl() && !controller.asksForCertificate() && hasAuthorizer() && !isAnonymousSuper) {
            throw new ConfigException(("the nodes would refuse each other, because they are ANONYMOUS on the listener %s; "
                    + "give it SASL or ssl.client.auth=required, and add the nodes to super.users").formatted(controller));
        }
        var isProtected = hasAuthorizer() && !isAnonymousSuper;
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
        var wantsCertificates = properties.getOrDefault("ssl.client.auth", "").trim().equalsIgnoreCase("required");
        if (wantsCertificates && isAnyListener(each -> each.usesTls() && each.usesSasl() && !each.requiresCertificate())) {
            notes.add("as in Kafka, ssl.client.auth applies to SASL_SSL only as listener.name.NAME.ssl.client.auth");
        }
    }

    private boolean isAnyListener(Predicate<ListenerSecurity> condition) {
        return byListener.values().stream().anyMatch(condition);
    }
}
