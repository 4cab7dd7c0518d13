package brokerfromscratch.checks.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.SplittableRandom;
import minibroker.log.LogOffsets;
import minibroker.simulator.Simulation;
import org.apache.kafka.common.message.DeleteRecordsRequestData;
import org.apache.kafka.common.message.DeleteRecordsRequestData.DeleteRecordsPartition;
import org.apache.kafka.common.message.DeleteRecordsRequestData.DeleteRecordsTopic;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("long")
@DisplayName("A follower that was away while records were deleted")
class DeletedRecordsCheck {
    private final SimulatedQueue queue =
            new SimulatedQueue(new SimulatedCluster(new Simulation(1), new SplittableRandom(1), 1, node -> {}), 1);

    @Test
    @DisplayName("catches up, even if the leader's log now starts in the middle of a batch")
    void startsInsideABatch() {
        var follower = queue.follower(0);
        follower.machine.kill();
        queue.await("it has left", () -> queue.partition(0).orElseThrow().isr().size() == 1);
        queue.write(0, 10);
        queue.ask(deletion(3_000));

        follower.bootIfDown();

        queue.await("it is in sync", () -> follower.isReady() && queue.partition(0).orElseThrow().isr().contains(follower.id));
        var broker = follower.broker();
        var log = broker.image().partition(SimulatedQueue.TOPIC, 0).flatMap(broker.partitions()::find).orElseThrow().log();
        assertThat(log.offsets()).isEqualTo(new LogOffsets(3, 10, 10, 10));
    }

    @Test
    @DisplayName("is in sync again only when it has saved the new start, because it could then be elected")
    void savesBeforeItJoins() {
        queue.write(0, 10);
        var follower = queue.follower(0);
        follower.machine.kill();
        queue.await("it has left", () -> queue.partition(0).orElseThrow().isr().size() == 1);
        queue.ask(deletion(3_000));

        follower.bootIfDown();

        queue.await("it is in sync", () -> queue.partition(0).orElseThrow().isr().contains(follower.id));
        assertThat(follower.broker().partitions().logs().savedLogStart(queue.log(follower, 0).orElseThrow())).isEqualTo(3);
    }

    @Test
    @DisplayName("lets the request time out while it still counts as running")
    void timesOut() {
        queue.write(0, 10);
        queue.cluster.simulation.network().cut(queue.follower(0).machine, queue.leader(0).machine);

        var response = queue.ask(deletion(100), Errors.REQUEST_TIMED_OUT);

        assertThat(response.errorCounts()).containsOnlyKeys(Errors.REQUEST_TIMED_OUT);
    }

    static DeleteRecordsRequestData deletion(int timeoutMs) {
        return new DeleteRecordsRequestData().setTimeoutMs(timeoutMs).setTopics(List.of(new DeleteRecordsTopic()
                .setName(SimulatedQueue.TOPIC).setPartitions(List.of(new DeleteRecordsPartition().setOffset(3)))));
    }
}
