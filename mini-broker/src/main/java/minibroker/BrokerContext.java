package minibroker;

import minibroker.directories.DataDirectories;
import minibroker.log.LogDirectory;
import minibroker.metrics.Metrics;
import minibroker.runtime.Environment;
import minibroker.runtime.EventLoop;
import minibroker.runtime.Settings;

/** What a broker has before its layers are created, and what nearly all of them need. */
record BrokerContext(Environment env, EventLoop loop, BrokerConfig config, DataDirectories directories, Metrics metrics) {
    /** Returns the main data directory, which has the broker's identity and its metadata. It is also that of {@code env}. */
    LogDirectory logs() {
        return directories.main();
    }

    Settings settings() {
        return config.settings();
    }
}
