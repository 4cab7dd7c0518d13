package brokerfromscratch.checks.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import brokerfromscratch.checks.ShareRequests;
import brokerfromscratch.testkit.SimClient;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import minibroker.simulator.Simulation;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.DeleteRecordsRequestData;
import org.apache.kafka.common.message.DeleteRecordsRequestData.DeleteRecordsPartition;
import org.apache.kafka.common.message.DeleteRecordsRequestData.DeleteRecordsTopic;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractResponse;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("long")
@DisplayName("A share group that begins at the latest offset")
class QueueSkipsNothingCheck {
    private final SimulatedCluster cluster = new SimulatedCluster(new Simulation(1), new SplittableRandom(1), 1, node -> {
        node.set("group.share.delivery.count.limit", "2");
        node.set("group.share.min.record.lock.duration.ms", "1000");
        node.set("group.share.record.lock.duration.ms", "1000");
    });
    private final SimulatedQueue queue = new SimulatedQueue(cluster, 2);
    private final QueueWarnings warnings = new QueueWarnings();

    @AfterEach
    void stopListening() {
        warnings.close();
    }

    @Test
    @DisplayName("gets what is written after it has joined, however late it fetches a partition, and from another coordinator")
    void beginsWhenItJoins() {
        queue.write(0, 3);
        queue.write(1, 3);
        queue.join();
        var jobs = List.of(queue.write(0, 2), queue.write(1, 2));
        restartAll();

        assertThat(List.of(work(0), work(1))).isEqualTo(jobs);
    }

    @Test
    @DisplayName("gets exactly the new jobs of a partition that was offline when it joined")
    void offlinePartition() {
        queue.write(0, 3);
        leaveOneReplica();
        var follower = queue.follower(0);
        var leader = queue.leader(0);
        leader.machine.kill();
        follower.bootIfDown();
        queue.await("the partition is offline", () -> follower.isReady() && queue.partition(0).orElseThrow().leader() < 0);
        queue.join();
        leader.bootIfDown();

        var jobs = queue.write(0, 2);
        assertThat(work(0)).isEqualTo(jobs);
    }

    @Test
    @DisplayName("gets the new jobs of a partition whose leader did not answer when it joined")
    void silentLeader() {
        var partition = queue.leader(0) == coordinator() ? 1 : 0;
        queue.leader(partition).machine.kill();
        queue.join();

        var jobs = queue.write(partition, 2);
        assertThat(work(partition)).isEqualTo(jobs);
    }

    @Test
    @DisplayName("gets all jobs of a partition that is added")
    void newPartition() {
        queue.join();
        queue.growTo(3);

        var jobs = queue.write(2, 5);
        assertThat(work(2)).isEqualTo(jobs);
    }

    @Test
    @DisplayName("gets all jobs of a topic that is created again, until its offsets are deleted")
    void topicCreatedAgain() {
        queue.join();
        queue.ask(queue.requests(0).heartbeat("member", -1));
        queue.delete();
        restartAll();
        queue.create(1);
        var jobs = queue.write(0, 5);
        queue.join();
        assertThat(work(0)).isEqualTo(jobs);

        queue.ask(queue.requests(0).heartbeat("member", -1));
        queue.ask(queue.requests(0).deleteOffsets());
        queue.write(0, 5);
        queue.join();
        assertThat(work(0)).isEmpty();
    }

    @Test
    @DisplayName("gets the jobs that reuse offsets after an unclean election, and none that it has done")
    void uncleanElection() {
        queue.join();
        queue.write(0, 2);
        leaveOneReplica();
        queue.write(0, 3);
        assertThat(work(0)).hasSize(5);
        queue.replaceLeaderUncleanly(0);

        var jobs = queue.write(0, 9);
        assertThat(work(0)).isEqualTo(jobs);
        assertThat(warnings.lines()).singleElement().asString().contains("had reached offset 5 of jobs-0", "from offset 2 on");
    }

    @Test
    @DisplayName("gets the jobs that a second unclean election brings back")
    void secondUncleanElection() {
        queue.join();
        leaveOneReplica();
        var jobs = queue.write(0, 5);
        queue.replaceLeaderUncleanly(0);
        queue.write(0, 3);
        assertThat(work(0)).hasSize(3);
        queue.replaceLeaderUncleanly(0);

        assertThat(work(0)).isEqualTo(jobs);
    }

    @Test
    @DisplayName("goes back from a reset to an offset that an unclean election removes")
    void resetAndUncleanElection() {
        leaveOneReplica();
        queue.write(0, 5);
        queue.ask(queue.requests(0).reset(4));
        queue.replaceLeaderUncleanly(0);

        var jobs = queue.write(0, 9);
        assertThat(work(0)).isEqualTo(jobs);
    }

    @Test
    @DisplayName("does not count deleted jobs in its lag, and logs how many it skips")
    void deletedJobs() {
        queue.join();
        queue.write(0, 2);
        work(0);
        var jobs = queue.write(0, 8);
        var request = new DeleteRecordsRequestData().setTimeoutMs(3_000).setTopics(List.of(new DeleteRecordsTopic()
                .setName(SimulatedQueue.TOPIC).setPartitions(List.of(new DeleteRecordsPartition().setOffset(7)))));
        queue.ask(request);

        assertThat(queue.lags()).containsExactly(3L);
        assertThat(work(0)).isEqualTo(jobs.subList(5, 8));
        assertThat(warnings.lines()).containsExactly(
                "skips 5 of the records at offsets 2 to 6 of jobs-0, because retention or DeleteRecords has deleted them");
    }

    @Test
    @DisplayName("logs the jobs that have had all their deliveries, and summarises what exceeds 20 lines in a second")
    void failedJobs() {
        queue.join();
        queue.write(0, 30);
        assertThat(work(0, AcknowledgeType.RELEASE)).hasSize(30);
        var client = queue.newClient(queue.leader(0));
        for (int job = 0; job <= 30; job++) {                       // each fetch releases the previous one's only record
            var released = Stream.of(job - 1).filter(offset -> offset >= 0)
                    .map(offset -> ShareRequests.batch(offset, offset, AcknowledgeType.RELEASE)).toList();
            ask(client, queue.requests(0).fetch("member", job, job < 30 ? 100 : 0, released));
        }
        cluster.simulation.runFor(1_000);

        assertThat(warnings.lines()).hasSize(21).endsWith(
                "skips 10 of the records at offsets 20 to 29 of jobs-0, because they have reached share.delivery.count.limit");
    }

    @Test
    @DisplayName("logs the jobs that compaction has removed")
    void compactedJobs() {
        queue.delete();
        queue.create(1, "cleanup.policy=compact", "internal.segment.bytes=100");
        queue.join();
        var jobs = Stream.generate(() -> queue.write(0, 1).get(0)).limit(5).toList();
        cluster.simulation.runFor(60_000);

        assertThat(Stream.of(work(0), work(0)).flatMap(List::stream)).isEqualTo(jobs.subList(3, 5));
        assertThat(warnings.lines()).containsExactly(
                "skips 3 of the records at offsets 0 to 2 of jobs-0, because compaction has removed them");
    }

    @Test
    @DisplayName("knows its topics if it has only states, as release 4 stored them")
    void groupOfRelease4() {
        queue.ask(new ShareRequests(SimulatedQueue.GROUP, "other", Uuid.ZERO_UUID).heartbeat("member", 0));
        queue.ask(queue.requests(0).readState(0));
        var jobs = queue.write(1, 2);
        assertThat(work(1)).isEqualTo(jobs);

        restartAll();
        cluster.simulation.runFor(2_000);
        queue.delete();
        queue.create(1);
        jobs = queue.write(0, 2);
        assertThat(work(0)).isEqualTo(jobs);
    }

    @Test
    @DisplayName("does not count a delivery whose lock ends while it waits for an earlier write")
    void slowCoordinator() {
        queue.join();
        work(0);
        var jobs = queue.write(0, 2);
        cluster.nodes.stream().filter(node -> node != coordinator() && node != queue.leader(0)).findFirst().orElseThrow()
                .machine.pause(1_500);
        for (var member : List.of("first", "second")) {
            cluster.clients.loop().submit(() -> queue.newClient(queue.leader(0))
                    .ask(ApiKeys.SHARE_FETCH, (short) 2, queue.requests(0).fetch(member, 0, 1, List.of()), any -> {}));
            cluster.simulation.runFor(100);
        }
        cluster.simulation.runFor(4_000);

        assertThat(work(0, AcknowledgeType.RELEASE)).isEqualTo(jobs);
        assertThat(Stream.of(work(0), work(0)).flatMap(List::stream)).isEqualTo(jobs);
    }

    private ClusterNode coordinator() {
        var offsets = cluster.nodes.get(0).broker().image().topic("__consumer_offsets").orElseThrow();
        return cluster.nodes.get(offsets.partitions().get(0).leader() - 1);
    }

    private void leaveOneReplica() {
        queue.follower(0).machine.kill();
        queue.await("one replica is in sync", () -> queue.partition(0).orElseThrow().isr().size() == 1);
    }

    private void restartAll() {
        cluster.nodes.forEach(node -> node.machine.kill());
        cluster.nodes.forEach(ClusterNode::bootIfDown);
        queue.await("all brokers are in sync", cluster::isInSync);
    }

    private List<Long> work(int partition) {
        return work(partition, AcknowledgeType.ACCEPT);
    }

    /** Returns the jobs of one fetch, which is acknowledged. */
    private List<Long> work(int partition, AcknowledgeType how) {
        queue.lags();                                               // waits for a coordinator
        var requests = queue.requests(partition);
        var client = queue.newClient(queue.leader(partition));
        var fetched = ask(client, requests.fetch("member", 0, 100, List.of()).setMaxWaitMs(3_000));
        var offsets = ShareRequests.acquired(fetched).stream().map(each -> Long.valueOf(each.split("x")[0])).toList();
        if (!offsets.isEmpty()) {
            var each = offsets.stream().map(offset -> ShareRequests.batch(offset, offset, how)).toList();
            var acknowledged = ask(client, requests.acknowledge("member", 1, each));
            assertThat(acknowledged.errorCounts()).containsOnlyKeys(Errors.NONE);
        }
        return offsets.stream().map(queue.jobsInLog(partition)::get).toList();
    }

    private AbstractResponse ask(SimClient client, ApiMessage request) {
        var responses = new ArrayList<AbstractResponse>();
        cluster.clients.loop().submit(() ->
                client.ask(ApiKeys.forId(request.apiKey()), (short) 2, request, response -> response.ifPresent(responses::add)));
        queue.await("the leader answers", () -> !responses.isEmpty());
        return responses.get(0);
    }
}
