package shipping.spring;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import minibroker.testing.TestCluster;
import minibroker.testing.WithCluster;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Primary;
import org.springframework.context.annotation.Profile;

@DisplayName("The monitor's process")
class WatchdogTest {
    @TempDir private Path folder;

    @Nested
    @WithCluster(topics = {"readings", "readings-dlt"})
    class AfterAnError {
        @Test
        @DisplayName("ends with a failure, and the reading stays uncommitted")
        void ends(TestCluster cluster) throws Exception {
            assertThat(outputOfFailure(cluster, "{\"celsius\": -18}")).contains("has stopped, with the reason ERROR");
        }
    }

    @Nested
    @WithCluster(topics = {"readings", "readings-dlt"})
    class AfterALargeDeadLetter {
        @Test
        @DisplayName("ends with a failure, and the reading stays uncommitted")
        void ends(TestCluster cluster) throws Exception {
            assertThat(outputOfFailure(cluster, "x".repeat(1_048_000))).contains("a dead letter is too large");
        }
    }

    private String outputOfFailure(TestCluster cluster, String reading) throws Exception {
        try (var producer = new KafkaProducer<String, String>(cluster.producerSettings())) {
            producer.send(new ProducerRecord<>("readings", "c1", reading)).get();
        }
        var output = folder.resolve("output");
        var monitor = start(cluster, output);
        try (var admin = Admin.create(cluster.adminSettings())) {
            assertThat(monitor.waitFor(2, TimeUnit.MINUTES)).as("it has ended").isTrue();
            assertThat(monitor.exitValue()).isOne();
            assertThat(admin.listConsumerGroupOffsets("spring-monitors").partitionsToOffsetAndMetadata().get()).isEmpty();
        } finally {
            monitor.destroyForcibly();
        }
        return Files.readString(output, ISO_8859_1);
    }

    private static Process start(TestCluster cluster, Path output) throws IOException {
        var java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        var builder = new ProcessBuilder(java, "-XX:TieredStopAtLevel=1", Application.class.getName(),
            "--spring.kafka.bootstrap-servers=" + cluster.bootstrapServers(), "--spring.profiles.active=broken");
        builder.environment().put("CLASSPATH", System.getProperty("java.class.path"));
        return builder.redirectErrorStream(true).redirectOutput(output.toFile()).start();
    }

    /** The application finds this when it scans its package. */
    @Configuration
    @Profile("broken")
    static class BrokenWork {
        @Bean
        @Primary
        Work brokenWork() {
            return (container, celsius) -> {
                throw new NoClassDefFoundError("a library is missing");
            };
        }
    }
}
