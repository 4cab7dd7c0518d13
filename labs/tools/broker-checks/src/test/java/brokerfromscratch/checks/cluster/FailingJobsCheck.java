package brokerfromscratch.checks.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import brokerfromscratch.checks.ShareRequests;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.IntStream;
import minibroker.simulator.Simulation;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("A job of a share group")
class FailingJobsCheck {
    private final Map<String, int[]> sessionEpochs = new TreeMap<>();       // by partition, because each has another leader
    private SimulatedQueue queue;

    @Test
    @DisplayName("gets its second-to-last delivery alone at first, and alternates with new jobs")
    void secondToLast() {
        failThreeTimes(3);
        queue.write(0, 2);

        acceptAlone(0);
        assertThat(fetch(0, 0)).containsExactly("3x1", "4x1");
        acceptAlone(1);
    }

    @Test
    @DisplayName("goes before new jobs when it leaves them less than a quarter of the window")
    void nearlyFullWindow() {
        failThreeTimes(3);
        IntStream.range(0, 3).forEach(offset -> assertThat(fetch(0, 0)).containsExactly(offset + "x4"));
        queue.write(0, 1_500);
        IntStream.range(0, 15).forEach(_ -> assertThat(fetch(0, 0)).hasSize(100));
        acknowledge(0, 0, 1_502, AcknowledgeType.RELEASE);

        assertThat(fetch(0, 0)).containsExactly("0x5");
        assertThat(fetch(0, 0)).containsExactly("1x5");
    }

    @Test
    @DisplayName("comes in growing portions after an outage, and alone again once a portion has failed")
    void portions() {
        failThreeTimes(20);
        IntStream.range(0, 16).forEach(this::acceptAlone);

        assertThat(fetch(0, 0)).containsExactly("16x4", "17x4");
        acknowledge(0, 16, 17, AcknowledgeType.RELEASE);

        IntStream.range(18, 20).forEach(this::acceptAlone);
        assertThat(fetch(0, 0)).containsExactly("16x5");
    }

    @Test
    @DisplayName("gets its last delivery immediately, even while another worker has one from another broker")
    void lastDelivery() {
        failOnceOnEachBroker(1);

        assertThat(fetch(0, 0)).containsExactly("0x2");
        assertThat(fetch("other", 1, 0)).containsExactly("0x2");
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    @DisplayName("doesn't join another broker's last delivery in one poll, and loses no delivery by that")
    void oneBrokerAtATime(int first) {
        failOnceOnEachBroker(1);
        assertThat(fetch(first, 0)).containsExactly("0x2");

        assertThat(fetch(1 - first, 0)).isEmpty();

        acknowledge(first, 0, 0, AcknowledgeType.ACCEPT);
        assertThat(fetch(1 - first, 3_000)).containsExactly("0x2");
    }

    @Test
    @DisplayName("goes to another worker if the first holds another broker's last delivery, and that one still gets new jobs")
    void refusedWorker() {
        failOnceOnEachBroker(1);
        assertThat(fetch(0, 0)).containsExactly("0x2");
        assertThat(fetch(1, 0)).isEmpty();

        assertThat(fetch("other", 1, 0)).containsExactly("0x2");
        queue.write(1, 1);
        assertThat(fetch(1, 0)).containsExactly("1x1");
    }

    @Test
    @DisplayName("waits for its only worker at most as long as a lock lasts, even if that worker renews another broker's")
    void renewedLock() {
        failOnceOnEachBroker(1);
        assertThat(fetch(0, 0)).containsExactly("0x2");
        queue.cluster.simulation.runFor(20_000);
        queue.askOnce(queue.leader(0), queue.requests(0).acknowledge("member", nextEpoch("member", 0),
                List.of(ShareRequests.batch(0, 0, AcknowledgeType.RENEW))).setIsRenewAck(true));
        assertThat(fetch(1, 0)).isEmpty();

        queue.cluster.simulation.runFor(11_000);

        assertThat(fetch(1, 0)).containsExactly("0x2");
    }

    @Test
    @DisplayName("gets a worker whom another broker would keep busy with last deliveries")
    void handOver() {
        failOnceOnEachBroker(2);
        assertThat(fetch(0, 0)).containsExactly("0x2");
        assertThat(fetch(1, 0)).isEmpty();
        queue.cluster.simulation.runFor(1_000);

        var acceptAndFetch = queue.requests(0)
                .fetch("member", nextEpoch("member", 0), 10, List.of(ShareRequests.batch(0, 0, AcknowledgeType.ACCEPT)));
        assertThat(ShareRequests.acquired(queue.askOnce(queue.leader(0), acceptAndFetch))).isEmpty();

        assertThat(fetch(1, 0)).containsExactly("0x2");
    }

    private void failOnceOnEachBroker(int jobs) {
        begin(2);
        assertThat(queue.leader(0)).isNotSameAs(queue.leader(1));
        for (int partition : List.of(0, 1)) {
            queue.write(partition, jobs);
            assertThat(fetch(partition, 3_000)).hasSize(jobs);
            release(partition, jobs - 1);
        }
    }

    private void begin(int deliveries) {
        queue = new SimulatedQueue(new SimulatedCluster(new Simulation(1), new SplittableRandom(1), 1,
                node -> node.set("group.share.delivery.count.limit", "" + deliveries)), 2);
        queue.join();
    }

    private void failThreeTimes(int jobs) {
        begin(5);
        queue.write(0, jobs);
        for (int delivery = 1; delivery <= 3; delivery++) {
            assertThat(fetch(0, 3_000)).hasSize(jobs);
            release(0, jobs - 1);
        }
    }

    private void acceptAlone(int offset) {
        assertThat(fetch(0, 0)).containsExactly(offset + "x4");
        acknowledge(0, offset, offset, AcknowledgeType.ACCEPT);
    }

    private List<String> fetch(int partition, int maxWaitMs) {
        return fetch("member", partition, maxWaitMs);
    }

    private List<String> fetch(String member, int partition, int maxWaitMs) {
        var request = queue.requests(partition).fetch(member, nextEpoch(member, partition), 100, List.of())
                .setMaxWaitMs(maxWaitMs);
        return ShareRequests.acquired(queue.askOnce(queue.leader(partition), request));
    }

    private void release(int partition, long lastOffset) {
        acknowledge(partition, 0, lastOffset, AcknowledgeType.RELEASE);
    }

    private void acknowledge(int partition, long first, long last, AcknowledgeType type) {
        queue.askOnce(queue.leader(partition), queue.requests(partition)
                .acknowledge("member", nextEpoch("member", partition), List.of(ShareRequests.batch(first, last, type))));
    }

    private int nextEpoch(String member, int partition) {
        return sessionEpochs.computeIfAbsent(member, _ -> new int[2])[partition]++;
    }
}
