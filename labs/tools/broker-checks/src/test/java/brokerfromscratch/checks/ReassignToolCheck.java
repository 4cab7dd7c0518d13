package brokerfromscratch.checks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import brokerfromscratch.brokers.machine.Processes;
import brokerfromscratch.testkit.ApacheCluster;
import brokerfromscratch.testkit.Clients;
import brokerfromscratch.testkit.Cluster;
import brokerfromscratch.testkit.ClusterKind;
import brokerfromscratch.testkit.ClusterTest;
import brokerfromscratch.testkit.MiniBrokerOnly;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Needs Apache Kafka's jars, as {@link KafkaToolsCheck} does. */
@MiniBrokerOnly("needs three brokers")
@Tag("needs-apache")
@ClusterTest(on = ClusterKind.THREE_IN_JVM)
@DisplayName("kafka-reassign-partitions")
class ReassignToolCheck {
    @TempDir
    private Path folder;
    private String brokers;

    @Test
    @Timeout(600)
    @DisplayName("starts a throttled move, lists and cancels it, completes it, and undoes it with the file that it has printed")
    void allOptions(Cluster cluster, Clients clients) throws Exception {
        brokers = cluster.bootstrapServers();
        var partition = MovingPartition.create(clients, "readings", List.of(1, 2));
        clients.producer().send(new ProducerRecord<>("readings", "kept")).get();
        var plan = "{\"version\":1,\"partitions\":[{\"topic\":\"readings\",\"partition\":0,\"replicas\":[3,2]}]}";

        withPlan(plan, "--execute", "--throttle", "0");
        assertThat(tool("--list")).contains("readings-0: replicas: 3,2,1. adding: 3. removing: 1.");
        assertThat(withPlan(plan, "--cancel")).contains("Successfully cancelled partition reassignment for: readings-0");

        var undo = withPlan(plan, "--execute", "--throttle", "100000").stream().filter(line -> line.startsWith("{")).findFirst();
        await().atMost(Duration.ofMinutes(1)).until(() -> partition.replicas().equals(List.of(3, 2)));
        assertThat(withPlan(plan, "--verify")).contains("Reassignment of partition readings-0 is completed.",
                "Clearing topic-level throttles on topic readings");

        withPlan(undo.orElseThrow(), "--execute");
        await().atMost(Duration.ofMinutes(1)).until(() -> partition.replicas().equals(List.of(1, 2)));
        assertThat(clients.read("readings", 1)).extracting("value").containsExactly("kept");
    }

    private List<String> withPlan(String json, String... options) throws Exception {
        var words = new ArrayList<>(List.of(options));
        words.addAll(List.of("--reassignment-json-file", Files.writeString(folder.resolve("plan.json"), json).toString()));
        return tool(words.toArray(String[]::new));
    }

    private List<String> tool(String... options) throws Exception {
        var command = Processes.java("-cp", ApacheCluster.classPath(),
                "org.apache.kafka.tools.reassign.ReassignPartitionsCommand", "--bootstrap-server", brokers);
        command.addAll(List.of(options));
        return KafkaToolsCheck.run("", command);
    }
}
