package brokerfromscratch.checks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import brokerfromscratch.brokers.Site;
import brokerfromscratch.brokers.WholeTopic;
import brokerfromscratch.testkit.Clients;
import brokerfromscratch.testkit.SiteCluster;
import brokerfromscratch.testkit.TemporaryFolders.IfPossible;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * It runs only for a release, because it downloads MirrorMaker and Kafka's tools. It is one story, because the start takes
 * most of the time.
 */
@Tag("release")
class MirrorMakerCheck {
    private static final Duration TIMEOUT = Duration.ofMinutes(3);

    @Test
    @DisplayName("with MirrorMaker and the lists of chapter 29, a group reads each record while a site is lost and comes back")
    void loseASite(@TempDir(deletionStrategy = IfPossible.class) Path folder) throws Exception {
        try (var sites = SiteCluster.twoSitesIn(folder); var operator = new SiteOperator(sites, folder)) {
            sites.start();
            sites.delay(Duration.ofMillis(20));
            write(sites.east(), "read");
            write(sites.east(), "copied");
            awaitValues(sites.west(), "east.readings", "read", "copied");
            awaitTranslationOfCommit(sites.east(), sites.west());

            sites.cut();
            write(sites.east(), "late");
            sites.east().kill();
            sites.heal();
            assertThat(values(sites.west(), "east.readings")).containsExactly("read", "copied");

            operator.follow("fail-over");
            operator.awaitReadAllAnd("copied");

            operator.follow("come-back");
            operator.awaitReadAllAnd("copied", "late");
            awaitValues(sites.west(), "east.readings", "late");
            try (var clients = Clients.of(sites.west().bootstrapServers())) {
                assertThat(clients.admin().listTopics().names().get()).as("records do not circle")
                    .filteredOn(topic -> topic.endsWith("readings")).containsOnly("readings", "east.readings");
            }
        }
        assertThat(ProcessHandle.current().children().flatMap(child -> child.info().commandLine().stream()))
            .noneMatch(command -> command.contains(folder.toString()));
    }

    private static void awaitTranslationOfCommit(Site from, Site to) {
        var copy = new TopicPartition("east.readings", 0);
        try (var source = Clients.of(from.bootstrapServers()); var target = Clients.of(to.bootstrapServers())) {
            source.consumer(Map.of("group.id", "monitor"))
                .commitSync(Map.of(new TopicPartition("readings", 0), new OffsetAndMetadata(1)), TIMEOUT);
            var admin = target.admin();
            await().atMost(TIMEOUT).ignoreExceptions().untilAsserted(() -> assertThat(
                admin.listConsumerGroupOffsets("monitor").partitionsToOffsetAndMetadata().get().get(copy).offset()).isOne());
        }
    }

    private static void write(Site site, String value) throws Exception {
        try (var clients = Clients.of(site.bootstrapServers())) {
            clients.producer(Map.of("delivery.timeout.ms", 120_000, "max.block.ms", 120_000))
                .send(new ProducerRecord<>("readings", value)).get();
        }
    }

    private static void awaitValues(Site site, String topic, String... expected) {
        await().atMost(TIMEOUT).pollInterval(Duration.ofMillis(500)).ignoreExceptions()
            .untilAsserted(() -> assertThat(values(site, topic)).contains(expected));
    }

    /** Returns each value once, because a MirrorMaker that was killed copies some records again. */
    private static Set<String> values(Site site, String topic) {
        var values = new LinkedHashSet<String>();
        try (var clients = Clients.of(site.bootstrapServers())) {
            WholeTopic.read(clients.consumer(Map.of("allow.auto.create.topics", false)), List.of(new TopicPartition(topic, 0)),
                TIMEOUT, record -> values.add(record.value()));
        }
        return values;
    }
}
