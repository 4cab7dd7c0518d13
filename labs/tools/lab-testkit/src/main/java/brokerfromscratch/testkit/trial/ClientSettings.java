package brokerfromscratch.testkit.trial;

import java.util.Properties;
import org.apache.kafka.clients.consumer.CooperativeStickyAssignor;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/**
 * The settings of a trial's clients. Their pauses are short, and their timeouts are too long for a busy computer to reach.
 *
 * @param retries how often a producer repeats a request before its record fails
 */
public record ClientSettings(String bootstrapServers, int retries) {
    public static final String READINGS = "readings";
    public static final String DEAD_LETTERS = "readings-dlt";
    public static final String GROUP = "monitors";
    private static final int RETRY_BACKOFF_MS = 20;

    public ClientSettings(String bootstrapServers) {
        this(bootstrapServers, Integer.MAX_VALUE);
    }

    public Properties producer() {
        var settings = common();
        settings.put("key.serializer", StringSerializer.class);
        settings.put("value.serializer", StringSerializer.class);
        settings.put("linger.ms", 0);
        settings.put("retries", retries);
        return settings;
    }

    public Properties consumer() {
        var settings = common();
        settings.put("group.id", GROUP);
        settings.put("key.deserializer", StringDeserializer.class);
        settings.put("value.deserializer", StringDeserializer.class);
        settings.put("enable.auto.commit", false);
        settings.put("auto.commit.interval.ms", 50);
        settings.put("auto.offset.reset", "earliest");
        settings.put("partition.assignment.strategy", CooperativeStickyAssignor.class.getName());
        settings.put("heartbeat.interval.ms", 100);
        settings.put("fetch.max.wait.ms", 25);
        return settings;
    }

    private Properties common() {
        var settings = new Properties();
        settings.put("bootstrap.servers", bootstrapServers);
        settings.put("enable.metrics.push", false);
        settings.put("metric.reporters", "");
        settings.put("retry.backoff.ms", RETRY_BACKOFF_MS);
        settings.put("retry.backoff.max.ms", RETRY_BACKOFF_MS);
        settings.put("reconnect.backoff.ms", RETRY_BACKOFF_MS);
        settings.put("reconnect.backoff.max.ms", RETRY_BACKOFF_MS);
        return settings;
    }
}
