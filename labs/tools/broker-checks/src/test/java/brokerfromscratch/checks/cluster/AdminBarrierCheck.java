package brokerfromscratch.checks.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import brokerfromscratch.checks.admin.AdminStep;
import brokerfromscratch.checks.admin.AdminStep.Kind;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.function.Consumer;
import java.util.stream.Stream;
import minibroker.simulator.SeededRuns;
import org.apache.kafka.common.message.DescribeClientQuotasRequestData;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("In a cluster in virtual time,")
class AdminBarrierCheck {
    @Test
    @DisplayName("a broker that is cut off lets every admin request time out, but still describes what it knows")
    void cutOff() {
        check(admin -> {
            var alone = admin.cluster.nodes.get(0);
            var network = admin.cluster.simulation.network();
            admin.cluster.nodes.subList(1, 3).forEach(node -> network.cut(alone.machine, node.machine));

            assertThat(Stream.of(Kind.values())).allSatisfy(kind ->
                    assertThat(admin.response(alone, request(kind), 11_000).orElseThrow().errorCounts())
                            .as("the errors of %s", kind).containsOnlyKeys(Errors.REQUEST_TIMED_OUT));
            assertThat(admin.ask(alone, new MetadataRequestData()).error()).isEqualTo(Errors.NONE);
            assertThat(admin.ask(alone, new DescribeClientQuotasRequestData()).error()).isEqualTo(Errors.NONE);
        });
    }

    @Test
    @DisplayName("refused requests write nothing")
    void refusals() {
        check(admin -> {
            var before = metadataBytes(admin);
            for (int i = 0; i < 60; i++) {
                assertThat(admin.ask(admin.cluster.nodes.get(i % 3), request(Kind.DELETE_TOPIC)).error())
                        .isEqualTo(Errors.UNKNOWN_TOPIC_OR_PARTITION);
            }
            assertThat(metadataBytes(admin)).isPositive().isEqualTo(before);
        });
    }

    private static long metadataBytes(SimulatedAdmin admin) {
        try {
            var file = admin.cluster.nodes.get(0).machine.disk().open("__cluster_metadata-0/00000000000000000000.log");
            var size = file.size();
            file.release();
            return size;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static ApiMessage request(Kind kind) {
        return AdminMessages.request(new AdminStep(kind, "alarms", 1, false));
    }

    private static void check(Consumer<SimulatedAdmin> scenario) {
        SeededRuns.of("labs/tools/broker-checks", AdminBarrierCheck.class)
                .check(1, run -> scenario.accept(new SimulatedAdmin(run)));
    }
}
