package brokerfromscratch.checks.kubernetes;

import static java.util.concurrent.CompletableFuture.runAsync;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import brokerfromscratch.testkit.Clients;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.Proxy;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.SaslAuthenticationException;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the pods of the chart for real, without a Kubernetes cluster. labs/tools/LONG-TESTS.md has the command.
 *
 * <p>{@code -Devents=stop:2,stop:0,kill:1} says which pods are stopped or killed, and in which order. {@code -Dimage=NAME} uses an
 * existing image; otherwise one is built, and {@code -Dbase.image=NAME} names an image with a JDK for it.
 *
 * <p>If podman cannot download base images, you can make one on Debian:
 *
 * <pre>
 *   debootstrap --variant=minbase --include=openjdk-25-jdk-headless trixie rootfs
 *   tar -C rootfs -c . | podman import - localhost/debian-jdk
 * </pre>
 */
@Tag("kubernetes")
@DisplayName("The pods of the chart")
class PodsCheck {
    private static final String EVENTS = System.getProperty("events", "stop:0,stop:1,stop:2,kill:1");
    private static final String TOPIC = "numbers";
    private static final List<TopicPartition> PARTITIONS =
            IntStream.range(0, 3).mapToObj(number -> new TopicPartition(TOPIC, number)).toList();
    private static final Duration PATIENCE = Duration.ofSeconds(60);
    private static String image;

    private Pods pods;
    private int firstNodePort;

    @BeforeAll
    static void givenAnImage() throws IOException {
        var podman = new Tool("podman").required("install it to run the pods");
        image = System.getProperty("image");
        if (image == null) {
            image = "localhost/mini-broker:check";
            var base = System.getProperty("base.image");
            var command = Stream.of("build", "--tag", image, "--file", "mini-broker/deploy/Dockerfile");
            var bases = base == null ? Stream.<String>of()
                    : Stream.of("--build-arg", "JDK_IMAGE=" + base, "--build-arg", "BASE_IMAGE=" + base);
            podman.call(Stream.of(command, bases, Stream.of("mini-broker")).flatMap(each -> each).toArray(String[]::new));
        }
    }

    @BeforeEach
    void givenPods() throws IOException {
        firstNodePort = threeFreePorts();
        pods = new Pods(new Tool("podman"), chartWith("replicas=3"), firstNodePort);
    }

    private Chart chartWith(String values) throws IOException {
        var helm = new Tool("helm").required("https://helm.sh says how to install it");
        return Chart.render(helm, "check", "--set", "image=" + image,
                "--set", "outside.type=NodePort,outside.firstNodePort=" + firstNodePort, "--set", values);
    }

    @AfterEach
    void removePods() throws IOException {
        if (pods != null) {
            pods.close();
        }
    }

    /**
     * The chart adds the index of a pod as the last digit. These are Kubernetes' own node ports. The operating system gives higher
     * ones to any program that asks for a free port, so they could be taken before the last pod starts.
     */
    private static int threeFreePorts() {
        while (true) {
            var first = ThreadLocalRandom.current().nextInt(3000, 3276) * 10;
            try (var a = new ServerSocket(first); var b = new ServerSocket(first + 1); var c = new ServerSocket(first + 2)) {
                return first;
            } catch (IOException inUse) {
                continue;
            }
        }
    }

    @Test
    @Timeout(300)
    @DisplayName("tell with their probes whether they start, serve or are stuck")
    void probes() throws Exception {
        var broker = pods.broker();
        pods.start(0);
        await().atMost(PATIENCE).until(() -> pods.probe(0, broker.getStartupProbe()) == 0);
        assertThat(pods.probe(0, broker.getLivenessProbe())).as("waiting for a majority is no reason for a restart").isZero();
        assertThat(pods.probe(0, broker.getReadinessProbe())).as("ready without a majority").isNotZero();

        pods.start(1);
        pods.start(2);
        pods.all().forEach(pods::awaitReady);

        pods.signal(2, "STOP");                                       // the process exists, but does nothing
        assertThat(pods.probe(2, broker.getLivenessProbe())).as("liveness of a process that is stuck").isNotZero();
        assertThat(pods.probe(0, broker.getLivenessProbe())).as("liveness of the others").isZero();
        pods.signal(2, "CONT");
        assertThat(pods.probe(2, broker.getLivenessProbe())).isZero();
    }

    @Test
    @Timeout(600)
    @DisplayName("lose no acknowledged record when they are restarted one by one, and when one of them fails")
    void restarts() throws Exception {
        startAll();
        try (var admin = Admin.create(Map.of("bootstrap.servers", pods.bootstrapServers()))) {
            admin.createTopics(List.of(new NewTopic(TOPIC, PARTITIONS.size(), (short) 3))).all().get();
        }
        try (var clients = Clients.of(pods.bootstrapServers())) {
            var work = new Work(clients);
            for (var event : EVENTS.split(",")) {
                var pod = Integer.parseInt(event.substring(event.indexOf(':') + 1));
                var before = work.sent.size();
                var began = System.nanoTime();
                work.until(runAsync(() -> replace(pod, event.startsWith("kill"))));
                System.out.printf("%s: ready again after %d ms; %d records were sent meanwhile%n", event,
                        Duration.ofNanos(System.nanoTime() - began).toMillis(), work.sent.size() - before);
            }
            work.assertNothingIsLost();
        }
    }

    @Test
    @Timeout(600)
    @DisplayName("keep their records when they get a secret, first for the ports outside and then for all, and ask for a login")
    void secret(@TempDir Path folder) throws Exception {
        var secret = Secret.create(folder, "dns:*.mini-broker-check." + Pods.NAMESPACE + ".svc", "ip:127.0.0.1");
        startAll();
        assertThat(write(Map.of("bootstrap.servers", pods.bootstrapServers()))).isZero();

        pods.upgrade(chartWith("security.secret=keys,security.inside=PLAINTEXT"), secret.keys());
        List.of(2, 1, 0).forEach(pod -> replace(pod, false));
        assertThat(write(secret.login(pods, "admin", secret.keys().get("admin-password")))).isEqualTo(1);

        for (int pod : pods.all()) {
            pods.stop(pod);
        }
        pods.upgrade(chartWith("security.secret=keys"), secret.keys());
        startAll();
        assertThat(write(secret.login(pods, "admin", secret.keys().get("admin-password")))).isEqualTo(2);
        for (var user : List.of("admin", "node")) {                    // the nodes' password is not valid outside
            assertThatThrownBy(() -> write(secret.login(pods, user, secret.keys().get("node-password"))))
                    .hasCauseInstanceOf(SaslAuthenticationException.class);
        }
        assertThat(pods.probe(2, pods.broker().getLivenessProbe())).isZero();
        assertThat(pods.log(2)).as("probes are no mistakes")
                .doesNotContain("refused 127.0.0.1", secret.keys().get("node-password"));
        pods.signal(2, "STOP");
        assertThat(pods.probe(2, pods.broker().getLivenessProbe())).as("liveness of a process that is stuck").isNotZero();
        pods.signal(2, "CONT");
    }

    @Test
    @Timeout(300)
    @DisplayName("show their metrics to Prometheus")
    void metrics() throws Exception {
        pods.upgrade(chartWith("replicas=1,metrics.enabled=true"), Map.of());
        startAll();
        write(Map.of("bootstrap.servers", pods.bootstrapServers()));

        var page = URI.create("http://" + pods.address(0) + ":9404/metrics").toURL();
        await().atMost(PATIENCE).untilAsserted(() -> {
            try (var in = page.openConnection(Proxy.NO_PROXY).getInputStream()) {
                assertThat(new String(in.readAllBytes(), StandardCharsets.UTF_8)).contains("jvm_memory_used_bytes",
                        "kafka_server_brokertopicmetrics_messagesin_total{topic=\"" + TOPIC + "\"} 1.0");
            }
        });
    }

    private void startAll() throws IOException {
        for (int pod : pods.all()) {
            pods.start(pod);
        }
        pods.all().forEach(pods::awaitReady);
    }

    /** Returns the offset of a new record, which all in-sync replicas have. */
    private static long write(Map<String, Object> settings) throws Exception {
        try (var producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
            return producer.send(new ProducerRecord<>(TOPIC, 0, null, "a record")).get().offset();
        }
    }

    /** As Kubernetes does it: the next pod has the same name and data. An update continues when it is ready. */
    private void replace(int pod, boolean suddenly) {
        try {
            if (suddenly) {
                pods.kill(pod);
            } else {
                pods.stop(pod);
            }
            pods.start(pod);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        pods.awaitReady(pod);
    }

    /** A stock producer, and a group of two stock consumers, which run all the time. */
    private static final class Work {
        private final List<Future<?>> sent = new ArrayList<>();
        private final Set<String> readByGroup = new HashSet<>();
        private final Producer<String, String> producer;
        private final List<Consumer<String, String>> group;
        private final Consumer<String, String> reader;

        Work(Clients clients) {
            producer = clients.producer(Map.of("delivery.timeout.ms", 120_000, "max.block.ms", 120_000));
            group = Stream.generate(() -> clients.consumer(Map.of("group.id", TOPIC, "auto.offset.reset", "earliest",
                    "default.api.timeout.ms", 60_000))).limit(2).toList();
            group.forEach(member -> member.subscribe(List.of(TOPIC)));
            reader = clients.consumer(Map.of("default.api.timeout.ms", 60_000));
        }

        void until(CompletableFuture<Void> event) throws Exception {
            while (!event.isDone()) {
                for (int i = 0; i < 10; i++) {
                    sent.add(producer.send(new ProducerRecord<>(TOPIC, sent.size() % PARTITIONS.size(), null, "" + sent.size())));
                }
                read();
            }
            event.get();
        }

        private void read() {
            group.forEach(member -> member.poll(Duration.ofMillis(10)).forEach(record -> readByGroup.add(record.value())));
        }

        /** Each record is in the log once and in order, and the group has read all of them. */
        void assertNothingIsLost() throws Exception {
            for (var acknowledgement : sent) {
                acknowledgement.get();
            }
            for (var partition : PARTITIONS) {
                var expected = IntStream.range(0, sent.size()).filter(number -> number % PARTITIONS.size() == partition.partition())
                        .mapToObj(String::valueOf).toList();
                assertThat(recordsOf(partition)).as("records of %s", partition).isEqualTo(expected);
            }
            await().atMost(PATIENCE).until(() -> {
                read();
                return readByGroup.size() == sent.size();
            });
        }

        private List<String> recordsOf(TopicPartition partition) {
            var values = new ArrayList<String>();
            reader.assign(List.of(partition));
            reader.seekToBeginning(List.of(partition));
            var end = reader.endOffsets(List.of(partition)).get(partition);
            while (reader.position(partition) < end) {
                reader.poll(Duration.ofMillis(100)).forEach(record -> values.add(record.value()));
            }
            return values;
        }    }
}
