package minibroker;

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
    private ListenerAddress controller;                 // null if there is none

    /**
     * @param hasQuorum     whether there are other nodes, which need the controller listener
     * @param containerName the host name of this container, for clients; null outside of a container
     */
    ListenerConfig(Settings settings, boolean hasQuorum, String containerName) {
        this.containerName = containerName;
        var forControllers = upperCase(settings.get(NodeSettings.CONTROLLER_LISTENER_NAMES));
        var protocols = protocols(settings.get(NodeSettings.LISTENER_SECURITY_PROTOCOL_MAP));
        forControllers.forEach(name -> protocols.putIfAbsent(name, "PLAINTEXT"));                 // as in Kafka
        for (var text : settings.get(NodeSettings.LISTENERS)) {
            var listener = ListenerAddress.parse("listeners", text);
            if (forControllers.contains(listener.name()) && hasQuorum) {
                noteProtocol(listener, protocols, text);
                controller = listener.orHost(defaultHost());
            } else if (forControllers.contains(listener.name())) {
                notes.add("the controller listener %s is not opened, because a single broker is its own controller"
                        .formatted(listener));
            } else {
                noteProtocol(listener, protocols, text);
                bind(listener, text);
            }
        }
        if (bound.isEmpty()) {
            throw new ConfigException("listeners", settings.get(NodeSettings.LISTENERS),
                    "All of these are in controller.listener.names, so none is for clients; add one such as PLAINTEXT://"
                            + LOOPBACK + ":9092");
        }
        if (hasQuorum && controller == null) {
            throw new ConfigException("controller.listener.names", forControllers, "The other nodes of controller.quorum.voters "
                    + "need such a listener; add CONTROLLER here, and one such as CONTROLLER://" + LOOPBACK
                    + ":9093 to listeners");
        }
        advertise(settings, forControllers);
        checkInterBroker(settings.get(NodeSettings.INTER_BROKER_LISTENER_NAME));
        checkInterBrokerProtocol(settings);
    }

    /** Returns the protocol of a listener that is opened. */
    SecurityProtocol protocolOf(String listener) {
        return protocolsInUse.get(listener);
    }

    /** Returns the address for the other nodes of the quorum, or null if this broker works alone. */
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
            var parts = entry.trim().split(":");
            if (parts.length != 2) {
                throw new ConfigException("listener.security.protocol.map", map,
                        "Each entry has the form LISTENER:PROTOCOL, such as PLAINTEXT:PLAINTEXT");
            }
            protocols.put(parts[0].toUpperCase(Locale.ROOT), parts[1].toUpperCase(Locale.ROOT));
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

    private void bind(ListenerAddress listener, String text) {
        for (var other : bound.values()) {
            if (other.port() == listener.port() && listener.port() != 0) {
                throw new ConfigException("listeners", text, "The listener " + other.name()
                        + " already uses this port; each listener needs its own");
            }
        }
        if (listener.host().isEmpty() && containerName == null) {
            notes.add("%s has no host, so it is bound to %s only; use 0.0.0.0 to accept connections from other machines"
                    .formatted(text.trim(), LOOPBACK));
        }
        if (bound.put(listener.name(), listener.orHost(defaultHost())) != null) {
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
        advertised.put(listener.name(), listener.endpoint());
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
