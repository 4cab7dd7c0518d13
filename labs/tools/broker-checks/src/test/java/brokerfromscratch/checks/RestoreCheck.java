package brokerfromscratch.checks;

import static org.assertj.core.api.Assertions.assertThat;

import brokerfromscratch.brokers.TwoSites;
import brokerfromscratch.brokers.machine.Checkout;
import brokerfromscratch.brokers.machine.Processes;
import brokerfromscratch.testkit.Clients;
import brokerfromscratch.testkit.SiteCluster;
import brokerfromscratch.testkit.TemporaryFolders.IfPossible;
import java.io.IOException;
import java.nio.file.Path;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the source file as its usage line says. East has the backup, and west the restored topic. */
@Tag("long")
@DisplayName("CheckRestore.java")
class RestoreCheck {
    private static final long TIMESTAMP = System.currentTimeMillis();
    private static TwoSites sites;
    private static String backup;
    private static String live;

    @BeforeAll
    static void start(@TempDir(deletionStrategy = IfPossible.class) Path folder) throws IOException {
        sites = SiteCluster.twoSitesIn(folder);
        sites.startBrokers();
        backup = sites.east().bootstrapServers();
        live = sites.west().bootstrapServers();
    }

    @AfterAll
    static void stop() {
        sites.close();
    }

    @Test
    @DisplayName("passes equal copies, with an empty partition and with null keys in two others, and says what it hasn't checked")
    void equalCopies() throws Exception {
        fill(backup, "equal", 3, "0 a 1", "0 null 2", "1 null null");
        fill(live, "equal", 3, "0 a 1", "0 null 2", "1 null null");

        var result = check("equal", 3, backup, live);

        assertThat(result.output()).contains("partition 0: backup 2 records", "Not checked: the groups' offsets", "PASSED");
        assertThat(result.exitCode()).isZero();
    }

    @Test
    @DisplayName("names a changed order, a missing partition, and a key that the backup has in two partitions")
    void faults() throws Exception {
        fill(backup, "wrong", 3, "0 a 1", "0 a 2", "1 a 3");
        fill(live, "wrong", 2, "0 a 2", "0 a 1", "1 a 3");

        var result = check("wrong", 3, backup, live);

        assertThat(result.output()).contains("partition 0 differs", "restored topic has 2", "more than one partition: 1 of 1")
            .doesNotContain("partition 1 differs", "PASSED");
        assertThat(result.exitCode()).isOne();
    }

    @Test
    @DisplayName("doesn't pass a comparison that proves nothing: no records, or the same cluster twice")
    void provesNothing() throws Exception {
        fill(backup, "empty", 1);

        var result = check("empty", 1, backup, backup);

        assertThat(result.output()).contains("no records", "the same cluster").doesNotContain("PASSED");
    }

    @Test
    @DisplayName("fails equal copies that both have more partitions than the deleted topic")
    void grown() throws Exception {
        fill(backup, "grown", 3, "0 a 1");
        fill(live, "grown", 3, "0 a 1");

        assertThat(check("grown", 2, backup, live).output()).contains("expected 2 partitions").doesNotContain("PASSED");
    }

    /** Each record is "PARTITION KEY VALUE". */
    private static void fill(String address, String topic, int partitions, String... records) throws Exception {
        try (var clients = Clients.of(address)) {
            clients.createTopic(topic, partitions);
            var producer = clients.producer();
            for (var record : records) {
                var fields = record.split(" ");
                int partition = Integer.parseInt(fields[0]);
                producer.send(new ProducerRecord<>(topic, partition, TIMESTAMP, orNull(fields[1]), orNull(fields[2]))).get();
            }
        }
    }

    private static String orNull(String field) {
        return field.equals("null") ? null : field;
    }

    private static Processes.Ended check(String topic, int partitions, String from, String to) throws IOException {
        var program = Checkout.root().resolve("labs/19-high-availability/CheckRestore.java").toString();
        var jar = System.getProperty("mini-broker.jar");
        return Processes.run(Processes.java("-cp", jar, program, topic, "" + partitions, from, to));
    }
}
