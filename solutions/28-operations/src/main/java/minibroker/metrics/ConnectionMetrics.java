package minibroker.metrics;

import java.util.Map;
import java.util.TreeMap;
import minibroker.runtime.Transport;

/**
 * Counts the open connections of each listener. Kafka counts them for each of its network threads; our one loop has the number 0.
 * Loop thread only. Kafka: {@code Selector.SelectorMetrics}.
 */
public final class ConnectionMetrics {
    private static final String NAME = "kafka.server:type=socket-server-metrics,listener=%s,networkProcessor=0";

    private final Map<String, Integer> byListener = new TreeMap<>();

    /** Returns an acceptor that counts the connections of a listener, and passes them on to {@code acceptor}. */
    public Transport.Acceptor counting(String listener, Transport.Acceptor acceptor) {
        byListener.put(listener, 0);
        return acceptor.wrapping(handler -> {
            byListener.merge(listener, 1, Integer::sum);
            return handler;
        }).onClosed(connection -> byListener.merge(listener, -1, Integer::sum));
    }

    public void addTo(Metrics.Copy copy) {
        byListener.forEach((listener, count) -> copy.attribute(NAME.formatted(listener), "connection-count", count));
    }
}
