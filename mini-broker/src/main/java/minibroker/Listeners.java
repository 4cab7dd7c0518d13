package minibroker;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.LinkedHashMap;
import java.util.Map;
import minibroker.metadata.Endpoint;
import minibroker.runtime.Transport;
import minibroker.wire.Access;
import minibroker.wire.ListenerInfo;
import minibroker.wire.RequestServer;
import minibroker.wire.RequestTable;

/** The ports on which a broker accepts connections. {@link ListenerConfig} determines them. Loop thread only. */
final class Listeners {
    private final Transport transport;
    private final BrokerConfig config;
    private final Map<String, Transport.Listening> forClients = new LinkedHashMap<>();      // by name

    Listeners(Transport transport, BrokerConfig config) {
        this.transport = transport;
        this.config = config;
    }

    /** Opens the listeners for clients and followers. */
    void openForClients(RequestTable requests) throws IOException {
        for (var listener : config.listeners()) {
            forClients.put(listener.name(), open(listener, requests));
        }
    }

    /** Opens the listener for the other nodes of the quorum. It is never closed, because they may need a vote to the end. */
    void openForQuorum(RequestTable requests) throws IOException {
        open(config.controllerListener(), requests);
    }

    private Transport.Listening open(ListenerAddress listener, RequestTable requests) throws IOException {
        var server = new RequestServer(ListenerInfo.plaintext(listener.name()), requests, () -> Access.ALLOW_ALL);
        return transport.listen(new InetSocketAddress(listener.host(), listener.port()), config.socketRequestMaxBytes(), server);
    }

    /** Returns the address of the first listener for clients. */
    InetSocketAddress firstAddress() {
        return forClients.values().iterator().next().address();
    }

    /** Returns the addresses that clients are told, by listener. Port 0 is replaced by the real one once that is open. */
    Map<String, Endpoint> advertised() {
        var ports = new LinkedHashMap<String, Integer>();
        config.listeners().forEach(listener -> ports.put(listener.name(), listener.port()));
        forClients.forEach((name, listening) -> ports.put(name, listening.address().getPort()));
        return config.advertised(ports);
    }

    void closeForClients() {
        forClients.values().forEach(Transport.Listening::close);
    }
}
