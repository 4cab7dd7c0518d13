package brokerfromscratch.checks.runbooks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.SoftAssertions.assertSoftly;

import brokerfromscratch.checks.runbooks.Applications.State;
import brokerfromscratch.checks.runbooks.KafkaCluster.Layout;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Follows the runbooks that can erase data on Apache Kafka, and compares what the users have before and after. Each
 * difference that a test expects is one that the page announces. {@code LONG-TESTS.md} has the command. Only
 * {@link #sameSteps} needs no Kafka, so it runs with the regular tests.
 *
 * <p>The others start eight clusters of up to six nodes, one after another, and print each command with its output. After a
 * failure, the nodes' files and logs are kept.
 */
@Timeout(1800)
@DisplayName("The runbooks for Apache Kafka")
class RunbooksCheck {
    private final DiskOperator disks = new DiskOperator();
    private final RestoreOperator backups = new RestoreOperator();
    private KafkaCluster cluster;
    private Applications applications;

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path folder;

    @AfterEach
    void stopEverything() {
        if (applications != null) {
            applications.close();
        }
        if (cluster != null) {
            cluster.close();
        }
    }

    @Test
    @DisplayName("have exactly the steps that these tests follow")
    void sameSteps() throws Exception {
        for (var operator : List.of(disks, backups)) {
            for (var section : operator.sections.entrySet()) {
                assertThat(Step.under(section.getKey())).as(section.getKey()).extracting(Step::title)
                    .containsExactlyElementsOf(section.getValue().keySet());
            }
        }
    }

    @ParameterizedTest(name = "{0}")
    @EnumSource
    @Tag("differential")
    @DisplayName("replace a broker's disk during a transaction, and change nothing")
    void brokerDisk(Layout layout) throws Exception {
        start(layout);
        replaceDiskDuringTransaction(cluster.node(1), cluster.node(3));
    }

    @ParameterizedTest(name = "{0}")
    @EnumSource
    @Tag("differential")
    @DisplayName("replace the active controller's disk during a transaction, and change nothing")
    void controllerDisk(Layout layout) throws Exception {
        start(layout);
        var active = cluster.node(cluster.admin.describeMetadataQuorum().quorumInfo().get().leaderId());
        replaceDiskDuringTransaction(active, cluster.those(node -> node.isController() && node != active).get(0));
    }

    @ParameterizedTest(name = "{0}")
    @EnumSource
    @Tag("differential")
    @DisplayName("replace the disk of the last in-sync replica, and lose only what no survivor has")
    void noLeader(Layout layout) throws Exception {
        start(layout);
        applications.createTopic("single", Map.of(), Map.of(0, List.of(1)));
        applications.work(Duration.ZERO);
        cluster.stop(List.of(cluster.node(3)));                 // it falls behind, but comes before 2 under Replicas
        cluster.awaitInSync();
        applications.work(Duration.ZERO);
        var flushed = applications.state();
        var flushedSizes = cluster.node(2).logSizes("(readings-0|__transaction_state)");
        applications.work(Duration.ZERO);
        applications.beginTransaction();                        // its coordinator will forget it
        flushedSizes.putAll(cluster.node(2).logSizes("__consumer_offsets"));
        applications.commit("audit");                           // Kafka will forget this group
        var expected = applications.state();
        cluster.node(2).losePower(flushedSizes);
        cluster.node(1).loseDisk();

        disks.sitAt(cluster.node(1), cluster, applications);
        disks.replaceDisk();

        expected.records().put("readings-0", flushed.records().get("readings-0"));
        expected.records().put("single-0", List.of());
        for (var group : List.of("monitor", "billing")) {
            expected.offsets().put(group + " readings-0", flushed.offsets().get(group + " readings-0"));
            expected.offsets().put(group + " single-0", 0L);
        }
        applications.partitions.forEach(partition -> expected.offsets().put("audit " + partition, 0L));
        assertSame(applications.state(), expected);
        applications.assertNewRecordsArrive();
    }

    @ParameterizedTest(name = "{0}")
    @EnumSource
    @Tag("differential")
    @DisplayName("restore a backup's records, offsets and settings, even expired records, but not its old logins")
    void restore(Layout layout) throws Exception {
        start(layout);
        for (var node : cluster.nodes) {
            // Like any cluster that is older than an hour, it needs its users in a snapshot, or a restart can forget them.
            node.addSettings(List.of("metadata.log.max.snapshot.interval.ms=10000"));
        }
        applications.work(Duration.ZERO);
        applications.createTopic("expired", Map.of(), Map.of(0, List.of(2, 3, 1)));
        applications.work(Duration.ofDays(100));
        cluster.admin.deleteRecords(Map.of(new TopicPartition("readings", 0), RecordsToDelete.beforeOffset(3))).all().get();
        var backup = applications.state();
        backups.sitAt(cluster.node(1), cluster, applications);
        backups.follow("make-backup");
        cluster.start(cluster.nodes);
        cluster.awaitInSync();
        applications.replaceLogins();
        applications.setDefault("log.retention.ms", "86400000");
        applications.work(Duration.ZERO);
        var latest = applications.state();
        cluster.admin.deleteTopics(List.of("readings")).all().get();

        backups.follow("disks");

        var found = backups.restored;                           // retention is suspended then, so the settings are read last
        assertSame(new State(found.records(), found.offsets(), applications.state().settings(), found.permissions()),
            new State(backup.records(), backup.offsets(), backup.settings(), latest.permissions()));
    }

    private void start(Layout layout) throws Exception {
        sameSteps();                                            // -Pdifferential selects only the tagged tests
        System.out.println("The nodes' files are in " + folder + ", and stay there after a failure.");
        cluster = new KafkaCluster(layout, folder);
        // without retention until the first restart, so that a backup can hold expired records
        cluster.start(cluster.nodes, "--override log.initial.task.delay.ms=86400000");
        cluster.awaitInSync();
        applications = new Applications(cluster);
    }

    /** In the end, another node stops, so the repaired one has to serve its replicas or to vote. */
    private void replaceDiskDuringTransaction(Node lost, Node another) throws Exception {
        applications.work(Duration.ZERO);
        var alarm = applications.beginTransaction();
        var before = applications.state();
        lost.loseDisk();

        disks.sitAt(lost, cluster, applications);
        disks.replaceDisk();

        cluster.stop(List.of(another));
        cluster.awaitInSync();
        assertSame(applications.state(), before);
        applications.endTransaction(true);
        assertThat(applications.state().records().get("alarms-0")).anyMatch(record -> record.endsWith(alarm));
        applications.assertNewRecordsArrive();
        applications.createTopic("later", Map.of(), Map.of(0, List.of(2, 3, 1)));
    }

    private static void assertSame(State found, State expected) {
        assertSoftly(softly -> {
            softly.assertThat(found.records()).as("records").containsExactlyInAnyOrderEntriesOf(expected.records());
            softly.assertThat(found.offsets()).as("offsets").containsExactlyInAnyOrderEntriesOf(expected.offsets());
            softly.assertThat(found.settings()).as("settings").containsExactlyInAnyOrderEntriesOf(expected.settings());
            softly.assertThat(found.permissions()).as("permissions").containsExactlyInAnyOrderEntriesOf(expected.permissions());
        });
    }
}
