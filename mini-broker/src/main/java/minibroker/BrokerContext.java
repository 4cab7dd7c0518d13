package minibroker;

import minibroker.log.LogDirectory;
import minibroker.metrics.Metrics;
import minibroker.runtime.Environment;
import minibroker.runtime.EventLoop;
import minibroker.runtime.Settings;

/** What a broker has before its layers are created, and what nearly all of them need. */
record BrokerContext(Environment env, EventLoop loop, BrokerConfig config, LogDirectory logs, Metrics metrics) {
    Settings settings() {
        return config.settings();
    }
}
