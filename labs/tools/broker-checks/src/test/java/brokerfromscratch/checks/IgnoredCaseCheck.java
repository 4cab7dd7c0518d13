package brokerfromscratch.checks;

import static org.assertj.core.api.Assertions.assertThat;

import brokerfromscratch.testkit.SimClient;
import brokerfromscratch.testkit.SimProducer;
import brokerfromscratch.testkit.SimReader.Read;
import brokerfromscratch.testkit.SimReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import minibroker.Broker;
import minibroker.BrokerConfig;
import minibroker.simulator.SimNode;
import minibroker.simulator.Simulation;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.MetadataRequestData.MetadataRequestTopic;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.MetadataResponse;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("On a disk that ignores case, as those of macOS and Windows do")
class IgnoredCaseCheck {
    private static final int PORT = 9092;
    private static final TopicPartition GREETINGS = new TopicPartition("greetings", 0);

    private final Simulation simulation = new Simulation(1);
    private final SimNode server = simulation.addNode("server");
    private final SimNode laptop = simulation.addNode("laptop");

    @Test
    @DisplayName("a topic whose name differs from another only in case is refused, and no record is lost")
    void keepsRecords() {
        server.disk().ignoreCase();
        server.boot(IgnoredCaseCheck::startBroker);
        laptop.boot(SimNode::name);
        assertThat(errorOf("greetings")).as("is being created").isEqualTo(Errors.UNKNOWN_TOPIC_OR_PARTITION);
        var producer = onLaptop(client -> new SimProducer(client, laptop.env(), GREETINGS));
        laptop.loop().submit(() -> producer.send(List.of("hello", "world")));
        simulation.runUntil(() -> producer.acknowledged().size() == 2, 10_000);

        assertThat(errorOf("Greetings")).isEqualTo(Errors.INVALID_TOPIC_EXCEPTION);
        server.kill();
        server.boot(IgnoredCaseCheck::startBroker);

        var reader = onLaptop(client -> new SimReader(client, GREETINGS));
        simulation.runFor(5_000);
        assertThat(reader.records()).containsExactly(new Read(0, "hello"), new Read(1, "world"));
    }

    private static void startBroker(SimNode node) {
        try {
            Broker.start(node.env(), node.loop(), BrokerConfig.of(Map.of("node.id", "1",
                    "listeners", "PLAINTEXT://127.0.0.1:" + PORT, "log.dirs", "on-a-simulated-disk")), broker -> {});
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** What Metadata says of a topic, which it may create. */
    private Errors errorOf(String topic) {
        var request = new MetadataRequestData().setAllowAutoTopicCreation(true)
                .setTopics(List.of(new MetadataRequestTopic().setName(topic)));
        var answers = new ArrayList<MetadataResponse>();
        onLaptop(client -> {
            client.askUntil(ApiKeys.METADATA, (short) 12, request, MetadataResponse.class::cast, answer -> true, answers::add);
            return client;
        });
        simulation.runUntil(() -> !answers.isEmpty(), 10_000);
        return answers.get(0).errors().getOrDefault(topic, Errors.NONE);
    }

    private <T> T onLaptop(Function<SimClient, T> action) {
        var made = new ArrayList<T>();
        laptop.loop().submit(() -> made.add(action.apply(new SimClient(laptop.env(), laptop.loop(), server.address(PORT)))));
        simulation.runUntil(() -> !made.isEmpty(), 1_000);
        return made.get(0);
    }
}
