package brokerfromscratch.checks.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import brokerfromscratch.testkit.SimClient;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import minibroker.simulator.SeededRuns.Run;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.ListPartitionReassignmentsRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.IncrementalAlterConfigsResponse;
import org.apache.kafka.common.requests.ListPartitionReassignmentsResponse;

/**
 * An administrator who moves partitions at random, also those of the coordinators: to two or three brokers, to another target in
 * the middle of a move, and back. One topic is throttled, so that its moves take long enough to meet a fault.
 */
final class RandomMoves {
    private static final int LONGEST_PAUSE_MS = 1_500;
    private static final int SETTLING_MS = 90_000;
    private static final int BYTES_PER_SECOND = 20_000;

    private final Run run;
    private final SimulatedCluster cluster;
    private final SplittableRandom random;
    private SimClient client;
    private int accepted;
    private boolean isEnded;

    RandomMoves(Run run, SimulatedCluster cluster) {
        this.run = run;
        this.cluster = cluster;
        this.random = run.random();
        cluster.simulation.runUntil(cluster::isInSync, SETTLING_MS);
        cluster.clients.loop().submit(this::throttle);
    }

    private void throttle() {
        var request = MoveRequests.throttle(random.nextBoolean() ? "leader" : "follower", "*", BYTES_PER_SECOND);
        client = cluster.newClient();
        client.askUntil(ApiKeys.INCREMENTAL_ALTER_CONFIGS, (short) 1, request, IncrementalAlterConfigsResponse.class::cast,
                response -> response.errorCounts().keySet().stream().allMatch(Errors.NONE::equals), throttled -> next());
    }

    private void next() {
        cluster.clients.loop().schedule(random.nextInt(LONGEST_PAUSE_MS), () -> {
            if (!isEnded) {
                move(anyPartition(), random.nextInt(5) == 0 ? null : anyTarget());
            }
        });
    }

    private TopicPartition anyPartition() {
        var all = cluster.partitions();
        return all.isEmpty() ? SimulatedCluster.PARTITION : all.get(random.nextInt(all.size()));
    }

    private List<Integer> anyTarget() {
        var brokers = new ArrayList<>(cluster.nodes.stream().map(node -> node.id).toList());
        Collections.shuffle(brokers, new Random(random.nextLong()));
        return brokers.subList(0, random.nextInt(4) == 0 ? 3 : 2);
    }

    /** @param target null cancels */
    private void move(TopicPartition partition, List<Integer> target) {
        run.say("%6d ms  %s moves %s", cluster.simulation.nowMs(), partition, target == null ? "back" : "to " + target);
        client.ask(ApiKeys.ALTER_PARTITION_REASSIGNMENTS, (short) 1, MoveRequests.move(partition, target), response -> {
            accepted += response.filter(each -> each.errorCounts().keySet().equals(Set.of(Errors.NONE))).isPresent() ? 1 : 0;
            client.disconnect("the next request goes to another broker");
            next();
        });
    }

    /** Waits until all moves are complete, and checks that only the replicas of a partition still have its folder. */
    void end() {
        cluster.simulation.runUntil(() -> accepted > 0, SETTLING_MS);      // the faults may have prevented every move so far
        isEnded = true;
        assertThat(accepted).as("moves that were accepted").isPositive();
        cluster.simulation.runFor(10_000);                                 // the last request may still be on its way
        var none = new ArrayList<ListPartitionReassignmentsResponse>();
        cluster.clients.loop().submit(() -> client.askUntil(ApiKeys.LIST_PARTITION_REASSIGNMENTS, (short) 0,
                new ListPartitionReassignmentsRequestData(), ListPartitionReassignmentsResponse.class::cast,
                response -> response.data().topics().isEmpty(), none::add));
        assertThat(cluster.simulation.runUntil(() -> !none.isEmpty() && cluster.isInSync(), SETTLING_MS))
                .as("all moves are complete, and all replicas in sync").isTrue();
        cluster.simulation.runFor(2_000);
        cluster.nodes.forEach(RandomMoves::assertHasOnlyItsReplicas);
    }

    private static void assertHasOnlyItsReplicas(ClusterNode node) {
        try {
            assertThat(node.machine.env().storage().list("")).as("folders of %s", node)
                    .filteredOn(name -> name.matches(".*-\\d+") && !name.startsWith("__cluster_metadata"))
                    .containsExactlyInAnyOrderElementsOf(
                            node.broker().partitions().names().stream().map(TopicPartition::toString).toList());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
