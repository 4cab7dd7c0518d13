package brokerfromscratch.checks.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import brokerfromscratch.checks.ShareRequests;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import minibroker.simulator.Simulation;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("A job of a share group")
class FailingJobsCheck {
    private final int[] sessionEpochs = new int[2];                 // by partition, because each has another leader
    private SimulatedQueue queue;

    @Test
    @DisplayName("pauses before its third delivery, which comes alone at first, and new jobs pass it")
    void thirdDelivery() {
        begin(5);
        queue.write(0, 2);
        assertThat(fetch(0, 3_000)).containsExactly("0x1", "1x1");
        release(0, 1);
        assertThat(fetch(0, 0)).containsExactly("0x2", "1x2");
        release(0, 1);
        assertThat(fetch(0, 0)).as("during the pause").isEmpty();
        queue.cluster.simulation.runFor(1_000);
        queue.write(0, 2);

        assertThat(fetch(0, 0)).containsExactly("2x1", "3x1");
        acknowledge(0, 2, 3, AcknowledgeType.ACCEPT);

        assertThat(fetch(0, 0)).containsExactly("0x3");
    }

    @Test
    @DisplayName("comes in growing portions after an outage, and alone again once a portion has failed")
    void portions() {
        begin(5);
        failTwice(10);
        IntStream.range(0, 4).forEach(this::acceptAlone);

        assertThat(fetch(0, 0)).containsExactly("4x3", "5x3");
        acknowledge(0, 4, 5, AcknowledgeType.RELEASE);

        IntStream.range(6, 10).forEach(this::acceptAlone);
        queue.cluster.simulation.runFor(1_000);
        assertThat(fetch(0, 0)).containsExactly("4x4");
    }

    @Test
    @DisplayName("is kept apart from its second delivery if the limit is low")
    void lowLimit() {
        begin(4);
        queue.write(0, 2);
        assertThat(fetch(0, 3_000)).containsExactly("0x1", "1x1");
        release(0, 1);

        assertThat(fetch(0, 0)).containsExactly("0x2");
    }

    @Test
    @DisplayName("gets its last delivery immediately if the limit is two, even while another broker has one in flight")
    void lastDelivery() {
        begin(2);
        assertThat(queue.leader(0)).isNotSameAs(queue.leader(1));
        for (int partition : List.of(0, 1)) {
            queue.write(partition, 1);
            assertThat(fetch(partition, 3_000)).containsExactly("0x1");
            release(partition, 0);
        }

        assertThat(List.of(fetch(0, 0), fetch(1, 0))).containsOnly(List.of("0x2"));
    }

    private void begin(int deliveries) {
        queue = new SimulatedQueue(new SimulatedCluster(new Simulation(1), new SplittableRandom(1), 1,
                node -> node.set("group.share.delivery.count.limit", "" + deliveries)), 2);
        queue.join();
    }

    private void failTwice(int jobs) {
        queue.write(0, jobs);
        for (int delivery = 1; delivery <= 2; delivery++) {
            assertThat(fetch(0, 3_000)).hasSize(jobs);
            release(0, jobs - 1);
        }
        queue.cluster.simulation.runFor(1_000);
    }

    private void acceptAlone(int offset) {
        assertThat(fetch(0, 0)).containsExactly(offset + "x3");
        acknowledge(0, offset, offset, AcknowledgeType.ACCEPT);
    }

    private List<String> fetch(int partition, int maxWaitMs) {
        var request = queue.requests(partition).fetch("member", sessionEpochs[partition]++, 10, List.of())
                .setMaxWaitMs(maxWaitMs);
        return ShareRequests.acquired(queue.askOnce(queue.leader(partition), request));
    }

    private void release(int partition, long lastOffset) {
        acknowledge(partition, 0, lastOffset, AcknowledgeType.RELEASE);
    }

    private void acknowledge(int partition, long first, long last, AcknowledgeType type) {
        queue.askOnce(queue.leader(partition), queue.requests(partition)
                .acknowledge("member", sessionEpochs[partition]++, List.of(ShareRequests.batch(first, last, type))));
    }
}
