package minibroker.testing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Isolated;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.test.context.TestConstructor;
import org.springframework.test.context.TestPropertySource;
import org.springframework.test.context.junit.jupiter.SpringJUnitConfig;
import shop.Orders;

@Tag("long")
@Isolated
@DisplayName("Test classes with @WithCluster")
class WaysToWriteTest {
    @Test
    @DisplayName("share a cluster and a context of Spring, but no faults, and both are closed in the end")
    void shared() {
        assertThat(failuresOf(false, First.class, Second.class)).isEmpty();

        assertThat(Base.CONTEXTS).hasSize(2).containsOnly(Base.CONTEXTS.get(0)).noneMatch(context -> context.isActive());
        assertThatThrownBy(() -> Base.CLUSTERS.get(0).kill(1)).hasMessage("this cluster is closed");
    }

    @Test
    @DisplayName("that run in parallel on one cluster each end their own rules")
    void parallel() {
        assertThat(failuresOf(true, Quick.class, Slow.class)).isEmpty();
    }

    @Test
    @DisplayName("are repaired after a test that leaves its thread interrupted")
    void interrupted() {
        assertThat(failuresOf(false, Interrupts.class, InterruptsToo.class)).isEmpty();
    }

    @Test
    @DisplayName("have their static fields before the only instance is made, and settings in each form")
    void perClass() {
        assertThat(failuresOf(false, PerClass.class)).isEmpty();
    }

    @Test
    @DisplayName("fail for a placeholder that nobody resolves, and for security that they would not get")
    void mistakes() {
        assertThat(failuresOf(false, NoSpring.class)).singleElement().asString().contains("nobody resolves ${topic}");
        assertThat(failuresOf(false, NoSpringForSetting.class)).singleElement().asString().contains("nobody resolves ${count}");
        assertThat(failuresOf(false, NoSecurity.class)).singleElement().asString().contains("users and ACLs need");
        assertThatThrownBy(() -> Clusters.start(BadAcl.class)).hasMessageContaining("no operation \"SEND\"");
        assertThatThrownBy(() -> Clusters.start(1, Map.of("sasl.enabled.mechanisms", "PLAIN")))
            .hasMessageContaining("security = \"SASL_SSL\"");
    }

    @Test
    @DisplayName("show the conversation of a failed test, and its rules that have never matched")
    void conversation() {
        var failures = failuresOf(false, GetsNothing.class);
        assertThat(failures).singleElement().asString().contains("my listener got nothing");
        var notes = failures.get(0).getSuppressed();

        assertThat(notes).hasSize(2);
        assertThat(notes[0]).hasMessageContainingAll("---- GetsNothing: listens(TestCluster) begins", "orders-0: stored at 0",
            "the end of orders-0", "orders-0 from 1", "orders-0: nothing, high watermark 1").hasMessageNotContaining("earlier");
        assertThat(notes[1]).hasMessageContainingAll("never matched: Produce from tll", "till: ",
            "Produce to broker 1 for orders");
    }

    private static List<Throwable> failuresOf(boolean inParallel, Class<?>... classes) {
        var summary = TestClasses.run(inParallel, classes);
        assertThat(summary.getTestsFoundCount()).isEqualTo(Stream.of(classes)
            .mapToLong(each -> each == GetsNothing.class ? 2 : 1).sum());
        return TestClasses.failuresIn(summary);
    }

    private static int partitionsOf(TestCluster cluster, String topic) {
        try (var producer = new KafkaProducer<String, String>(cluster.producerSettings())) {
            return producer.partitionsFor(topic).size();
        }
    }

    @WithCluster(shared = true, topics = "${topic}", settings = "num.partitions=${count}")
    @SpringJUnitConfig(Base.Beans.class)
    @TestPropertySource(properties = {"topic=orders", "count=3"})
    @TestConstructor(autowireMode = TestConstructor.AutowireMode.ALL)
    abstract static class Base {
        static final List<ConfigurableApplicationContext> CONTEXTS = new CopyOnWriteArrayList<>();
        static final List<TestCluster> CLUSTERS = new CopyOnWriteArrayList<>();

        static class Beans {}

        Base(TestCluster cluster, ConfigurableApplicationContext context) {
            CLUSTERS.add(cluster);
            CONTEXTS.add(context);
        }

        @Test
        void leavesFaults(TestCluster cluster) {
            assertThat(CLUSTERS).containsOnly(cluster);
            assertThat(partitionsOf(cluster, "orders")).isEqualTo(1);
            assertThat(partitionsOf(cluster, "created-on-demand")).isEqualTo(3);
            cluster.next(1000, "Metadata").failWith("TOPIC_AUTHORIZATION_FAILED").optional();
            cluster.kill(1);
        }
    }

    static class First extends Base {
        First(TestCluster cluster, ConfigurableApplicationContext context) {
            super(cluster, context);
        }
    }

    static class Second extends Base {
        Second(TestCluster cluster, ConfigurableApplicationContext context) {
            super(cluster, context);
        }
    }

    @WithCluster(shared = true, topics = "orders")
    static class Interrupts {
        @Test
        void killsAndInterrupts(TestCluster cluster) {
            cluster.kill(cluster.leader("orders", 0));
            Thread.currentThread().interrupt();
        }
    }

    static class InterruptsToo extends Interrupts {}

    @WithCluster(shared = true, topics = {"quick", "slow"})
    static class Quick {
        static final CountDownLatch IS_DONE = new CountDownLatch(1);

        @Test
        @Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
        void endsFirst(TestCluster cluster) throws InterruptedException {
            cluster.next(1000, "Metadata").forTopic("quick").failWith("TOPIC_AUTHORIZATION_FAILED").optional();
            Slow.HAS_RULE.await();
        }

        @AfterAll
        static void tell() {
            IS_DONE.countDown();
        }
    }

    @WithCluster(shared = true, topics = {"quick", "slow"})
    static class Slow {
        static final CountDownLatch HAS_RULE = new CountDownLatch(1);

        @Test
        void keepsItsRule(TestCluster cluster) throws InterruptedException {
            cluster.next(1000, "Metadata").forTopic("slow").failWith("TOPIC_AUTHORIZATION_FAILED");
            HAS_RULE.countDown();
            Quick.IS_DONE.await();

            assertThat(partitionsOf(cluster, "quick")).isEqualTo(1);
            assertThatThrownBy(() -> partitionsOf(cluster, "slow")).isInstanceOf(TopicAuthorizationException.class);
        }
    }

    @WithCluster(settings = {"# a comment", "log.retention.ms 5000000", """
        message.max.bytes: 5000
        num.partitions = \\
            4
        """})
    @TestInstance(TestInstance.Lifecycle.PER_CLASS)
    static class PerClass {
        static TestCluster cluster;
        final int partitions = partitionsOf(cluster, "created-on-demand");

        @Test
        void hasSettings() throws Exception {
            var topic = new ConfigResource(ConfigResource.Type.TOPIC, "created-on-demand");
            try (var admin = Admin.create(cluster.adminSettings())) {
                var config = admin.describeConfigs(List.of(topic)).all().get().get(topic);
                assertThat(config.get("retention.ms").value()).isEqualTo("5000000");
                assertThat(config.get("max.message.bytes").value()).isEqualTo("5000");
            }
            assertThat(partitions).isEqualTo(4);
        }
    }

    @WithCluster(topics = "orders", trace = true)
    @TestMethodOrder(MethodOrderer.MethodName.class)
    static class GetsNothing {
        @Test
        void earlier(TestCluster cluster) {
            var ofPrefix = cluster.next("Metadata").from("earl*").delayBy(Duration.ZERO);
            var ofWholeId = cluster.next("Metadata").from("earl").delayBy(Duration.ZERO).optional();
            try (var consumer = Orders.consumer(cluster, Map.of("client.id", "earlier"))) {
                consumer.listTopics();
                consumer.listTopics();
            }
            assertThat(List.of(ofPrefix.hits(), ofWholeId.hits())).containsExactly(1, 0);
        }

        @Test
        void listens(TestCluster cluster) {
            cluster.next("Produce").from("tll").loseResponse();
            try (var producer = Orders.producer(cluster, Map.of("client.id", "till"))) {
                producer.send(new ProducerRecord<>("orders", "mangoes"));
            }
            try (var consumer = Orders.consumer(cluster, Map.of("client.id", "billing", "auto.offset.reset", "latest"))) {
                consumer.assign(List.of(new TopicPartition("orders", 0)));
                var fetches = cluster.next(2, "Fetch").delayBy(Duration.ZERO);
                while (fetches.hits() < 2) {
                    assertThat(consumer.poll(Duration.ofMillis(10))).isEmpty();
                }
            }
            throw new AssertionError("my listener got nothing");
        }
    }

    abstract static class NeverRuns {
        @Test
        void neverRuns() {}
    }

    @WithCluster(topics = "${topic}")
    static class NoSpring extends NeverRuns {}

    @WithCluster(settings = "num.partitions=${count}")
    static class NoSpringForSetting extends NeverRuns {}

    @WithCluster(users = "shop=secret")
    static class NoSecurity extends NeverRuns {}

    @WithCluster(security = "SASL_PLAINTEXT", users = "shop=secret", acls = "shop SEND topic orders")
    static class BadAcl {}
}
