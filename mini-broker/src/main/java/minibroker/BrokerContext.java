package minibroker;

import minibroker.directories.DataDirectories;
import minibroker.log.LogDirectory;
import minibroker.metrics.Metrics;
import minibroker.runtime.Environment;
import minibroker.runtime.EventLoop;
import minibroker.runtime.Settings;

/** What a broker has before its layers are created, and what nearly all of them need. */
record BrokerContext(Environment env, EventLoop loop, BrokerConfig config, DataDirectories directories, Metrics metrics,
        Security security) {
    /** Returns the main data directory, which has the broker's identity and its metadata. It is also that of {@code env}. */
    LogDirectory logs() {
        return directories.main();
    }

    Settings settings() {
        return config.settings();
    }

    /** Returns the environment for layers that connect to other brokers: its connections use TLS and log in, if they must. */
    Environment towardsBrokers() {
        return security.towards(config.interBrokerListener());
    }

    /** The same for connections to the controller listener of other nodes. */
    Environment towardsQuorum() {
        return security.towards(config.controllerListener().name());
    }
}
