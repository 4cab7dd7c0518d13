package brokerfromscratch.checks.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import brokerfromscratch.checks.ShareRequests;
import java.util.List;
import java.util.SplittableRandom;
import minibroker.simulator.Simulation;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("Of two brokers with a job before its last delivery")
class LastDeliveriesCheck {
    private final SimulatedQueue queue = new SimulatedQueue(new SimulatedCluster(new Simulation(1), new SplittableRandom(1), 1,
            node -> node.set("group.share.delivery.count.limit", "2")), 2);

    @Test
    @DisplayName("the second waits for the first, so that no poll has both jobs")
    void takeTurns() {
        assertThat(queue.leader(0)).isNotSameAs(queue.leader(1));
        queue.join();
        for (int partition : List.of(0, 1)) {
            queue.write(partition, 1);
            assertThat(fetch(partition)).containsExactly("0x1");
            release(partition);
        }

        assertThat(fetch(0)).containsExactly("0x2");
        assertThat(fetch(1)).isEmpty();
        release(0);

        assertThat(fetch(1)).containsExactly("0x2");
    }

    private List<String> fetch(int partition) {
        var request = queue.requests(partition).fetch("member", 0, 1, List.of()).setMaxWaitMs(3_000);
        return ShareRequests.acquired(queue.askOnce(queue.leader(partition), request));
    }

    private void release(int partition) {
        queue.askOnce(queue.leader(partition),
                queue.requests(partition).acknowledge("member", 1, List.of(ShareRequests.batch(0, 0, AcknowledgeType.RELEASE))));
    }
}
