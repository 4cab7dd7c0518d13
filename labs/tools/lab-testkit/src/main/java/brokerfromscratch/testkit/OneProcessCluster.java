package brokerfromscratch.testkit;

import brokerfromscratch.brokers.Broker;
import java.nio.file.Path;
import java.util.List;

/** One broker, with id 1, in a separate process. This is the common part for mini-broker's jar and Apache Kafka. */
abstract class OneProcessCluster implements Cluster {
    static final int BROKER_ID = 1;

    private final DataFolder folder;
    private final BrokerProcess broker;

    OneProcessCluster(DataFolder folder, Broker broker) {
        this.folder = folder;
        this.broker = new BrokerProcess(broker);
    }

    /** Starts the broker for the first time. If that fails, deletes its data. */
    final void begin() {
        try {
            restart(BROKER_ID);
        } catch (RuntimeException e) {
            folder.delete();
            throw e;
        }
    }

    @Override
    public final String bootstrapServers() {
        return broker.bootstrapServers();
    }

    @Override
    public final List<Integer> brokerIds() {
        return List.of(BROKER_ID);
    }

    @Override
    public final Path dataOf(int brokerId) {
        return folder.data();
    }

    /** Returns the id of the process in the operating system, for measurements. */
    public final long pid() {
        return broker.pid();
    }

    @Override
    public final void kill(int brokerId) {
        broker.kill();
    }

    @Override
    public final void stop(int brokerId) {
        broker.stop();
    }

    @Override
    public final void restart(int brokerId) {
        if (broker.isAlive()) {
            broker.stop();
        }
        broker.launch();
        broker.awaitReady();
    }

    @Override
    public final String lastWords() {
        return broker.lastWords();
    }

    @Override
    public final void close() {
        broker.kill();
        folder.delete();
    }
}
