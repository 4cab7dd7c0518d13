package minibroker;

import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import minibroker.metadata.Endpoint;
import minibroker.runtime.Settings;
import minibroker.security.SecuritySettings;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.security.auth.SecurityProtocol;

/**
 * Determines which listeners to open, and which addresses to send to clients. Several settings must match here, and most
 * problems with a first broker are caused by them. So every error message names the setting and says how to correct it.
 *
 * <p>A listener without a host is bound to the loopback address only. In Kafka it is bound to all interfaces, which makes it
 * too easy to open a broker to the network by mistake. In a container it is bound to all interfaces here, too, because nobody
 * else can reach the loopback address of a container.
 */
final class ListenerConfig {
    static final String LOOPBACK = "127.0.0.1";
    private static final String ALL_INTERFACES = "0.0.0.0";

    private final String containerName;
    private final Map<String, ListenerAddress> bound = new LinkedHashMap<>();
    private final Map<String, Endpoint> advertised = new LinkedHashMap<>();
    private final Map<String, SecurityProtocol> protocolsInUse = new LinkedHashMap<>();
    private final List<String> notes = new ArrayList<>();
    private final Map<String, ListenerAddress> controllers = new LinkedHashMap<>();
    private final ListenerAddress controller;           // null if there is none

    /**
     * @param ownVoter      this node in {@code controller.quorum.voters}; null without a quorum
     * @param containerName the host name of this container, for clients; null outside of a container
     */
    ListenerConfig(Settings settings, InetSocketAddress ownVoter, String containerName) {
        this.containerName = containerName;
        var forControllers = upperCase(settings.get(NodeSettings.CONTROLLER_LISTENER_NAMES));
        var protocols = protocols(settings.get(NodeSettings.LISTENER_SECURITY_PROTOCOL_MAP));
        var unmapped = forControllers.stream().filter(name -> !protocols.containsKey(name)).toList();
        unmapped.forEach(name -> protocols.put(name, "PLAINTEXT"));
        for (var text : settings.get(NodeSettings.LISTENERS)) {
            var listener = ListenerAddress.parse("listeners", text);
            if (forControllers.contains(listener.name()) && ownVoter != null) {
                noteProtocol(listener, protocols, text);
                bind(listener, text, controllers);
            } else if (forControllers.contains(listener.name())) {
                notes.add("the controller listener %s is not opened, because a single broker is its own controller"
                        .formatted(listener));
            } else {
                noteProtocol(listener, protocols, text);
                bind(listener, text, bound);
            }
        }
        if (bound.isEmpty()) {
            throw new ConfigException("listeners", settings.get(NodeSettings.LISTENERS),
                    "All of these are in controller.listener.names, so none is for clients; add one such as PLAINTEXT://"
                            + LOOPBACK + ":9092");
        }
        if (ownVoter != null && controllers.isEmpty()) {
            throw new ConfigException("controller.listener.names", forControllers, "The other nodes of controller.quorum.voters "
                    + "need such a listener; add CONTROLLER here, and one such as CONTROLLER://" + LOOPBACK
                    + ":9093 to listeners");
        }
        this.controller = ownVoter == null ? null : chooseController(forControllers, ownVoter);
        if (protocolsInUse.values().stream().anyMatch(protocol -> protocol != SecurityProtocol.PLAINTEXT)) {
            unmapped.stream().filter(controllers::containsKey).forEach(name -> notes.add(
                    "the listener %s is not in listener.security.protocol.map, so it uses PLAINTEXT".formatted(name)));
        }
        advertise(settings, forControllers);
        checkInterBroker(settings.get(NodeSettings.INTER_BROKER_LISTENER_NAME));
        checkInterBrokerProtocol(settings);
    }

    /** Kafka takes the first of the names. That must be the listener at the voter's port, so the port counts before the order. */
    private ListenerAddress chooseController(List<String> names, InetSocketAddress ownVoter) {
        names.stream().filter(name -> !controllers.containsKey(name))
                .forEach(name -> notes.add("%s is in controller.listener.names, but not in listeners".formatted(name)));
        var opened = names.stream().filter(controllers::containsKey).map(controllers::get).toList();
        return opened.stream().filter(each -> each.port() == ownVoter.getPort()).findFirst().orElse(opened.get(0));
    }

    /** Returns the protocol of a listener that is opened. */
    SecurityProtocol protocolOf(String listener) {
        return protocolsInUse.get(listener);
    }

    /** Returns all controller listeners that are opened. */
    List<ListenerAddress> controllers() {
        return List.copyOf(controllers.values());
    }

    /** Returns the controller listener that the nodes use among themselves, or null if this broker works alone. */
    ListenerAddress controller() {
        return controller;
    }

    /** Returns the addresses to listen on, in the order of the file. */
    List<ListenerAddress> bound() {
        return List.copyOf(bound.values());
    }

    /**
     * Returns the addresses for clients, by listener. Metadata responses contain them.
     *
     * @param ports the real port of each listener; it replaces an advertised port 0
     */
    Map<String, Endpoint> advertised(Map<String, Integer> ports) {
        var endpoints = new LinkedHashMap<String, Endpoint>();
        advertised.forEach((name, endpoint) -> endpoints.put(name,
                endpoint.port() == 0 ? new Endpoint(endpoint.host(), ports.get(name)) : endpoint));
        return endpoints;
    }

    /** Returns the advertised address of one listener. Its port may be 0. */
    ListenerAddress advertised(String listener) {
        return new ListenerAddress(listener, advertised.get(listener).host(), advertised.get(listener).port());
    }

    /** Returns the name of the listener that brokers use among themselves: by default that of their protocol, or the first. */
    String interBroker(Settings settings) {
        var name = settings.get(NodeSettings.INTER_BROKER_LISTENER_NAME);
        if (name != null) {
            return name.toUpperCase(Locale.ROOT);
        }
        var protocol = settings.get(SecuritySettings.INTER_BROKER_PROTOCOL).toUpperCase(Locale.ROOT);
        return bound.containsKey(protocol) ? protocol : bound.keySet().iterator().next();
    }

    /** Returns remarks about settings that may have an unexpected effect. */
    List<String> notes() {
        return notes;
    }

    private static List<String> upperCase(List<String> names) {
        return names.stream().map(name -> name.toUpperCase(Locale.ROOT)).toList();
    }

    private static Map<String, String> protocols(String map) {
        var protocols = new LinkedHashMap<String, String>();
        for (var entry : map.split(",")) {
            var parts = entry.trim().toUpperCase(Locale.ROOT).split("\\s*:\\s*");
            if (parts.length != 2) {
                throw new ConfigException("listener.security.protocol.map", map,
                        "Each entry has the form LISTENER:PROTOCOL, such as PLAINTEXT:PLAINTEXT");
            }
            if (!protocols.computeIfAbsent(parts[0], name -> parts[1]).equals(parts[1])) {
                throw new ConfigException("listener.security.protocol.map", map, parts[0] + " has two protocols; remove one");
            }
        }
        return protocols;
    }

    private void noteProtocol(ListenerAddress listener, Map<String, String> protocols, String text) {
        var protocol = protocols.get(listener.name());
        if (protocol == null) {
            throw new ConfigException("listeners", text, "The listener " + listener.name() + " has no security protocol; add "
                    + listener.name() + ":PLAINTEXT to listener.security.protocol.map");
        }
        if (!SecurityProtocol.names().contains(protocol)) {
            throw new ConfigException("listener.security.protocol.map", listener.name() + ":" + protocol,
                    "There is no such security protocol; valid names are " + SecurityProtocol.names());
        }
        protocolsInUse.put(listener.name(), SecurityProtocol.forName(protocol));
    }

    /** Returns the host on which to listen if none is given. */
    private String defaultHost() {
        return containerName == null ? LOOPBACK : ALL_INTERFACES;
    }

    private void bind(ListenerAddress listener, String text, Map<String, ListenerAddress> into) {
        for (var other : into.values()) {
            if (other.port() == listener.port() && listener.port() != 0) {
                throw new ConfigException("listeners", text, "The listener " + other.name()
                        + " already uses this port; each listener needs its own");
            }
        }
        if (listener.host().isEmpty() && containerName == null) {
            notes.add("%s has no host, so it is bound to %s only; use 0.0.0.0 to accept connections from other machines"
                    .formatted(text.trim(), LOOPBACK));
        }
        if (into.put(listener.name(), listener.orHost(defaultHost())) != null) {
            throw new ConfigException("listeners", text, "There are two listeners with this name; each needs its own");
        }
    }

    private void advertise(Settings settings, List<String> forControllers) {
        var given = settings.get(NodeSettings.ADVERTISED_LISTENERS);
        if (given == null) {
            bound.values().forEach(this::advertiseBound);
            return;
        }
        for (var text : given) {
            var listener = ListenerAddress.parse("advertised.listeners", text);
            if (bound.containsKey(listener.name())) {
                advertise("advertised.listeners", listener.orHost(containerName == null ? LOOPBACK : containerName));
            } else if (!forControllers.contains(listener.name())) {
                throw new ConfigException("advertised.listeners", text,
                        "There is no such listener in listeners, which has " + bound.keySet());
            }
        }
        bound.forEach((name, listener) -> {
            if (!advertised.containsKey(name)) {
                advertiseBound(listener);
            }
        });
    }

    /** Advertises a listener that is not in {@code advertised.listeners}. */
    private void advertiseBound(ListenerAddress listener) {
        advertise("listeners", listener.isWildcard() && containerName != null
                ? new ListenerAddress(listener.name(), containerName, listener.port()) : listener);
    }

    private void advertise(String key, ListenerAddress listener) {
        if (listener.isWildcard()) {
            throw new ConfigException(key, listener, "Clients cannot connect to " + listener.host()
                    + "; set advertised.listeners to the address under which they reach this machine");
        }
        var earlier = advertised.put(listener.name(), listener.endpoint());
        if (earlier != null && !earlier.equals(listener.endpoint())) {
            throw new ConfigException(key, listener, "This listener has two addresses; a second one needs a listener of its own");
        }
    }

    private void checkInterBrokerProtocol(Settings settings) {
        var wanted = settings.get(SecuritySettings.INTER_BROKER_PROTOCOL);
        var name = interBroker(settings);
        if (!wanted.equalsIgnoreCase("PLAINTEXT") && !wanted.equalsIgnoreCase(protocolOf(name).name)) {
            throw new ConfigException(SecuritySettings.INTER_BROKER_PROTOCOL.name(), wanted, "The brokers would use the listener "
                    + name + ", which has " + protocolOf(name) + "; name another one in inter.broker.listener.name");
        }
    }

    private void checkInterBroker(String name) {
        if (name != null && !bound.containsKey(name.toUpperCase(Locale.ROOT))) {
            throw new ConfigException("inter.broker.listener.name", name,
                    "There is no such listener for brokers in listeners, which has " + bound.keySet());
        }
    }
}
