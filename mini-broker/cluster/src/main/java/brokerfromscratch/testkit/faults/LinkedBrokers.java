package brokerfromscratch.testkit.faults;

import brokerfromscratch.testkit.Cluster;
import java.util.List;

/** The brokers behind the links of a {@link LinkedCluster}. That calls them from one thread at a time, and checks the ids. */
public interface LinkedBrokers extends Cluster {
    /**
     * Starts all brokers, and returns when they are ready.
     *
     * @param advertisedPorts the ports of 127.0.0.1 that clients must be told, broker by broker
     */
    void start(List<Integer> advertisedPorts);

    /** Returns the port of 127.0.0.1 at which a broker listens for clients now, or 0 if it is down. Any thread. */
    int port(int brokerId);

    void pause(int brokerId);

    void resume(int brokerId);
}
