package brokerfromscratch.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import brokerfromscratch.brokers.BrokerCluster;
import brokerfromscratch.brokers.ClusterPlan;
import brokerfromscratch.brokers.machine.Ports;
import brokerfromscratch.browser.Browser;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.errors.TopicDeletionDisabledException;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("long")
@DisplayName("The console")
class IdentityTest {
    @Test
    @DisplayName("doesn't create a deleted topic again, and turns its producer off")
    void deletedTopic() throws Exception {
        try (var cluster = ClusterPlan.threads(1).start(); var admin = adminOf(cluster); var console = new Console()) {
            connectAndWrite(console, cluster);

            admin.deleteTopics(List.of("readings")).all().get();

            Browser.eventually(() -> assertThat(console.view("readings").traffic()).isNull());
            assertThat(admin.listTopics().names().get()).doesNotContain("readings");
            assertThat(console.view("readings").events()).noneMatch(event -> event.kind() == Events.Kind.LOSS);
        }
    }

    @Test
    @DisplayName("keeps its producer when a Delete fails")
    void failedDelete() throws Exception {
        var plan = ClusterPlan.threads(1).with(Map.of("delete.topic.enable", "false"));
        try (var cluster = plan.start(); var console = new Console()) {
            connectAndWrite(console, cluster);

            assertThatThrownBy(() -> console.perform("delete", new Form(Map.of("topic", "readings")::get)))
                .hasCauseInstanceOf(TopicDeletionDisabledException.class);

            assertThat(console.view("readings").traffic()).isNotNull();
        }
    }

    @Test
    @DisplayName("has producers that write nothing to a new topic with the name of theirs")
    void successor() throws Exception {
        try (var cluster = ClusterPlan.threads(1).start(); var admin = adminOf(cluster)) {
            var id = admin.createTopics(List.of(new NewTopic("readings", 1, (short) 1))).topicId("readings").get();
            var topic = new Cluster.TopicId(admin.describeCluster().clusterId().get(), "readings", id);
            try (var producer = new Clients(cluster::bootstrapServers, Login.NONE).producer(topic, "1", 1_500)) {
                producer.send(new ProducerRecord<>("readings", "first")).get();
                admin.deleteTopics(List.of("readings")).all().get();
                create(cluster, "readings");

                assertThatThrownBy(producer.send(new ProducerRecord<>("readings", "second"))::get)
                    .isInstanceOf(ExecutionException.class);
            }
        }
    }

    @Test
    @DisplayName("follows a single broker that has taken the address of three, and reports no loss")
    void newCluster() throws Exception {
        try (var console = new Console()) {
            int port;
            try (var three = ClusterPlan.threads(3).start()) {
                port = three.node(1).port();
                connectAndWrite(console, three);
            }
            try (var single = ClusterPlan.threads(1).at(List.of(port, Ports.take(1).get(0))).start()) {
                create(single, "readings");
                create(single, "fresh");

                Browser.eventually(() -> assertThat(console.view("readings")).satisfies(view -> {
                    assertThat(view.topics()).containsKey("fresh");
                    assertThat(view.nodes()).singleElement().matches(Cluster.Node::answers);
                    assertThat(view.traffic()).isNull();
                }));
                assertThat(console.view("readings").partitions().get(0).highWatermark()).isZero();
                assertThat(console.view("readings").events()).noneMatch(event -> event.kind() == Events.Kind.LOSS);
            }
        }
    }

    private static void connectAndWrite(Console console, BrokerCluster cluster) throws Exception {
        create(cluster, "readings");
        console.connect(cluster.bootstrapServers().split(",")[0], Login.NONE);
        Browser.eventually(() -> assertThat(console.view("readings").partitions()).isNotEmpty());
        console.perform("traffic", new Form(Map.of("topic", "readings", "acks", "all")::get));
        Browser.eventually(() -> assertThat(console.view("readings").traffic().acknowledged()).isGreaterThan(3));
    }

    private static void create(BrokerCluster cluster, String topic) throws Exception {
        try (var admin = adminOf(cluster)) {
            admin.createTopics(List.of(new NewTopic(topic, 1, (short) 1))).all().get();
        }
    }

    private static Admin adminOf(BrokerCluster cluster) {
        return Admin.create(Map.of("bootstrap.servers", cluster.bootstrapServers()));
    }
}
