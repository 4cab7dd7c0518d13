package shipping;

import java.util.Properties;
import java.util.concurrent.ExecutionException;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListTopicsOptions;
import org.apache.kafka.common.config.ConfigException;

/** Reports a missing topic at the start. Otherwise a producer waits for it, or the broker creates it with its defaults. */
final class RequiredTopics {
    private RequiredTopics() {}

    static void check(Properties settings, String... topics) throws InterruptedException {
        var address = settings.get("bootstrap.servers");
        try (var admin = Admin.create(settings)) {
            var existing = admin.listTopics(new ListTopicsOptions().timeoutMs(30_000)).names().get();
            var missing = Stream.of(topics).filter(topic -> !existing.contains(topic)).toList();
            if (!missing.isEmpty()) {
                throw new ConfigException("These topics are missing at " + address + ", or you may not see them: "
                    + String.join(", ", missing) + ". The command \"topics 6\" creates them.");
            }
        } catch (ExecutionException e) {
            throw new ConfigException("Cannot use Kafka at " + address + ": " + e.getCause().getMessage());
        }
    }
}
