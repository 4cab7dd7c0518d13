package brokerfromscratch.checks;

import static brokerfromscratch.testkit.ClusterKind.PROCESS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import brokerfromscratch.brokers.machine.Processes;
import brokerfromscratch.testkit.Clients;
import brokerfromscratch.testkit.Cluster;
import brokerfromscratch.testkit.ClusterTest;
import brokerfromscratch.testkit.MiniBrokerOnly;
import java.io.File;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import minibroker.group.CoordinatorTopic;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs Apache Kafka's own command-line tools with {@code lab kafka}, as a user does, and checks what they print.
 *
 * <p>Needs Apache Kafka's jars: {@code mvn verify -pl labs/tools/broker-checks -am -Papache-tools -Dapache.kafka.libs=FOLDER}. Apache Kafka
 * passes as well: add {@code -Dchecks.cluster=APACHE}.
 */
@MiniBrokerOnly("Kafka's tools are made for Kafka; here they judge our broker")
@Tag("needs-apache")
@ClusterTest(on = PROCESS, settings = {"group.initial.rebalance.delay.ms=0", "offsets.topic.num.partitions=5",
    "share.coordinator.state.topic.replication.factor=1", "share.coordinator.state.topic.min.isr=1"})
@DisplayName("With Apache Kafka's command-line tools, you can")
class KafkaToolsCheck {
    private static final Path ROOT = Path.of("../../..").toAbsolutePath().normalize();
    private static final Path LAB = ROOT.resolve("labs/tools/lab-command/target/lab-command.jar");

    private String broker;

    @TempDir
    private Path folder;

    @BeforeEach
    void givenABroker(Cluster cluster) {
        broker = cluster.bootstrapServers();
    }

    @Test
    @DisplayName("create, list, describe, extend and delete topics")
    void topics() throws Exception {
        assertThat(kafka("topics --create --topic made --partitions 2 --config cleanup.policy=compact"))
                .contains("Created topic made.");
        kafka("topics --alter --topic made --partitions 3");

        assertThat(kafka("topics --list")).contains("made");
        assertThat(kafka("topics --describe --topic made"))
                .anyMatch(line -> line.matches("Topic: made .* PartitionCount: 3 .*cleanup.policy=compact"))
                .anyMatch(line -> line.startsWith("Topic: made Partition: 2 Leader: 1 Replicas: 1 Isr: 1"));

        kafka("topics --delete --topic made");
        assertThat(kafka("topics --list")).doesNotContain("made");
    }

    @Test
    @DisplayName("change the settings of topics and brokers")
    void configs() throws Exception {
        kafka("topics --create --topic set");

        assertThat(kafka("configs --alter --topic set --add-config cleanup.policy=compact,retention.ms=60000"))
                .contains("Completed updating config for topic set.");
        kafka("configs --alter --topic set --delete-config retention.ms");
        assertThat(kafka("configs --describe --topic set")).anyMatch(line -> line.startsWith("cleanup.policy=compact "))
                .noneMatch(line -> line.startsWith("retention.ms="));

        kafka("configs --alter --broker 1 --add-config message.max.bytes=2000000");
        assertThat(kafka("configs --describe --broker 1")).anyMatch(line -> line.startsWith("message.max.bytes=2000000 "));
        kafka("configs --alter --broker 1 --delete-config message.max.bytes");
    }

    @Test
    @DisplayName("see the version of the cluster, and its quorum")
    void cluster() throws Exception {
        assertThat(kafka("features describe"))
                .anyMatch(line -> line.matches("Feature: metadata.version .* FinalizedVersionLevel: 4.4-IV2 .*"));
        assertThat(kafka("metadata-quorum describe --status")).contains("LeaderId: 1", "MaxFollowerLag: 0");
    }

    @Test
    @DisplayName("write lines, and read them with a group that continues where it stopped")
    void console() throws Exception {
        givenLines("typed", 1, 10);

        assertThat(kafka("console-consumer --topic typed --group reader --from-beginning --max-messages 6 --timeout-ms 60000"))
                .contains("1", "6").doesNotContain("7");
        assertThat(kafka("console-consumer --topic typed --group reader --max-messages 4 --timeout-ms 60000"))
                .contains("7", "10").doesNotContain("6");
    }

    @Test
    @DisplayName("see how far a group has read, move it, and delete it")
    void offsetsOfGroups() throws Exception {
        givenLines("moved", 1, 10);
        kafka("console-consumer --topic moved --group mover --from-beginning --max-messages 4 --timeout-ms 60000");

        assertThat(kafka("consumer-groups --list")).contains("mover");
        assertThat(kafka("consumer-groups --describe --group mover")).contains("mover moved 0 4 10 6 - - -");
        assertThat(kafka("consumer-groups --describe --group mover --state")).anyMatch(line -> line.matches("mover .* Empty 0"));

        var reset = "consumer-groups --reset-offsets --group mover --topic moved --execute ";
        assertThat(kafka(reset + "--to-latest")).contains("mover moved 0 10");
        assertThat(kafka(reset + "--shift-by -3")).contains("mover moved 0 7");
        assertThat(kafka(reset + "--to-earliest")).contains("mover moved 0 0");
        assertThat(kafka(reset + "--to-datetime 2100-01-01T00:00:00.000")).contains("mover moved 0 10");
        assertThat(kafka(reset + "--to-datetime 2000-01-01T00:00:00.000")).contains("mover moved 0 0");
        assertThat(kafka("consumer-groups --describe --group mover")).contains("mover moved 0 0 10 10 - - -");

        assertThat(kafka("consumer-groups --delete-offsets --group mover --topic moved")).contains("moved 0 Successful");
        assertThat(kafka("consumer-groups --delete --group mover")).anyMatch(line -> line.endsWith("('mover') was successful."));
        assertThat(kafka("consumer-groups --list")).doesNotContain("mover");
    }

    @Test
    @DisplayName("see the members of a group and their partitions")
    void membersOfGroups(Clients clients) throws Exception {
        clients.createTopic("shared", 2);
        var member = clients.consumer(Map.of("group.id", "sharers", "client.id", "sharer", "auto.offset.reset", "earliest"));
        member.subscribe(List.of("shared"));
        while (member.assignment().isEmpty()) {
            member.poll(Duration.ofMillis(100));
        }

        assertThat(kafka("consumer-groups --describe --group sharers --state"))
                .anyMatch(line -> line.endsWith(" range Stable 1"));
        assertThat(kafka("consumer-groups --describe --group sharers --members --verbose"))
                .anyMatch(line -> line.matches("sharers sharer-\\S+ /127.0.0.1 sharer 2 - shared:0,1 - -"));
        assertThat(kafka("consumer-groups --delete --group sharers"))
                .anyMatch(line -> line.contains("GroupNotEmptyException"));
    }

    @Test
    @DisplayName("see the epochs and targets of a group with group.protocol=consumer, and move its offsets")
    void nextGenerationGroups(Clients clients) throws Exception {
        clients.createTopic("targeted", 2);
        var member = clients.consumer(Map.of("group.id", "moderns", "client.id", "modern", "group.protocol", "consumer"));
        member.subscribe(List.of("targeted"));
        while (member.assignment().isEmpty()) {
            member.poll(Duration.ofMillis(100));
        }

        assertThat(kafka("consumer-groups --list --type consumer")).contains("moderns Consumer");
        assertThat(kafka("consumer-groups --describe --group moderns --members --verbose"))
                .anyMatch(line -> line.matches("moderns \\S+ /127.0.0.1 modern 2 2 targeted:0,1 2 targeted:0,1"));
        member.close();
        assertThat(kafka("consumer-groups --reset-offsets --group moderns --topic targeted --execute --to-earliest"))
                .contains("moderns targeted 1 0");
    }

    @Test
    @DisplayName("look up offsets, delete records, and see how much is on disk")
    void records() throws Exception {
        givenLines("counted", 1, 10);
        assertThat(kafka("get-offsets --topic counted")).contains("counted:0:10");

        var upTo7 = Files.writeString(folder.resolve("up-to-7.json"),
                "{\"version\": 1, \"partitions\": [{\"topic\": \"counted\", \"partition\": 0, \"offset\": 7}]}");
        assertThat(kafka("delete-records --offset-json-file " + upTo7)).contains("partition: counted-0 low_watermark: 7");

        assertThat(kafka("get-offsets --topic counted --time earliest")).contains("counted:0:7");
        assertThat(kafka("log-dirs --describe --topic-list counted"))
                .anyMatch(line -> line.matches(".*\"partition\":\"counted-0\",\"size\":[1-9]\\d*,.*\"error\":null.*"));
    }

    @Test
    @DisplayName("measure how fast records are written and read")
    void performance() throws Exception {
        assertThat(kafka("producer-perf-test --topic fast --num-records 50000 --record-size 100 --throughput -1"))
                .anyMatch(line -> line.startsWith("50000 records sent, "));
        assertThat(kafka("consumer-perf-test --topic fast --num-records 50000")).anyMatch(line -> line.contains(", 50000, "));
        assertThat(kafka("e2e-latency --topic slow --num-records 100 --record-size 100 --producer-acks all"))
                .anyMatch(line -> line.startsWith("Avg latency: "));
    }

    @Test
    @DisplayName("write the text whose words a Kafka Streams application counts, and read the counts")
    void kafkaStreams() throws Exception {
        kafka("topics --create --topic streams-plaintext-input");
        kafka("topics --create --topic streams-wordcount-output --config cleanup.policy=compact");
        var command = Processes.java("-Djava.io.tmpdir=" + folder, "-cp", LAB.toString(), "wordcount.WordCountApplication",
                broker);
        var application = new ProcessBuilder(command).redirectOutput(Redirect.DISCARD).redirectError(Redirect.INHERIT).start();
        try {
            type("all streams lead to kafka\n", "console-producer --topic streams-plaintext-input");
            assertThat(counts(5)).contains("all 1", "streams 1", "lead 1", "to 1", "kafka 1");

            type("hello kafka streams\n", "console-producer --topic streams-plaintext-input");
            assertThat(counts(3)).contains("hello 1", "kafka 2", "streams 2");
        } finally {
            application.destroyForcibly().waitFor();
        }
    }

    /** Returns the next counts, which a consumer group reads. */
    private List<String> counts(int howMany) throws Exception {
        return kafka("console-consumer --topic streams-wordcount-output --group counts --from-beginning --timeout-ms 60000 "
                + "--formatter-property print.key=true --max-messages " + howMany
                + " --key-deserializer org.apache.kafka.common.serialization.StringDeserializer"
                + " --value-deserializer org.apache.kafka.common.serialization.LongDeserializer");
    }

    @Test
    @DisplayName("list and describe transactions, and find and abort one that hangs")
    void transactions(Cluster cluster, Clients clients) throws Exception {
        clients.createTopic("hanging", 1);
        var producer = clients.producer(Map.of("transactional.id", "billing", "transaction.timeout.ms", 600_000));
        producer.initTransactions();
        producer.beginTransaction();
        producer.send(new ProducerRecord<>("hanging", 0, System.currentTimeMillis() - 3_600_000, "key", "value")).get();
        assertThat(kafka("transactions list")).anyMatch(line -> line.matches("billing 1 \\d+ Ongoing"));
        assertThat(kafka("transactions describe --transactional-id billing"))
                .anyMatch(line -> line.matches("1 billing .* Ongoing 600000 .* hanging-0"));

        cluster.kill(1);                     // the coordinator loses its records, as it can in a power loss
        var coordinator = cluster.dataOf(1).resolve("__transaction_state-" + CoordinatorTopic.partitionFor("billing", 50));
        Files.write(coordinator.resolve("00000000000000000000.log"), new byte[0]);
        cluster.restart(1);

        assertThat(kafka("transactions find-hanging --broker-id 1")).anyMatch(line -> line.startsWith("hanging 0 "));
        kafka("transactions abort --topic hanging --partition 0 --start-offset 0");
        assertThat(kafka("transactions describe-producers --topic hanging --partition 0"))
                .anyMatch(line -> line.endsWith(" None"));
    }

    @Test
    @DisplayName("work as a member of a share group, and describe, reset and delete that")
    void shareGroups() throws Exception {
        givenLines("jobs", 1, 10);
        kafka("configs --alter --entity-type groups --entity-name workers --add-config share.auto.offset.reset=earliest");
        assertThat(kafka("console-share-consumer --topic jobs --group workers --max-messages 10")).contains("1", "10");

        assertThat(kafka("share-groups --list")).contains("workers");
        assertThat(kafka("share-groups --describe --group workers")).anyMatch(line -> line.matches("workers jobs 0 \\d+ 0"));
        assertThat(kafka("share-groups --describe --group workers --state")).anyMatch(line -> line.matches("workers .* Empty 0"));
        kafka("share-groups --reset-offsets --group workers --topic jobs --to-earliest --execute");
        assertThat(kafka("share-groups --describe --group workers")).contains("workers jobs 0 0 10");
        assertThat(kafka("share-groups --delete-offsets --group workers --topic jobs")).contains("jobs Successful");
        assertThat(kafka("share-groups --delete --group workers")).anyMatch(line -> line.endsWith("was successful."));
        assertThat(kafka("groups --list")).noneMatch(line -> line.startsWith("workers"));
    }

    @Test
    @DisplayName("see the group of another client, kcat")
    void kcat() throws Exception {
        var path = Stream.of(System.getenv("PATH").split(File.pathSeparator));
        assumeTrue(path.anyMatch(bin -> Files.exists(Path.of(bin, "kcat"))), "there is no kcat on the PATH");
        givenLines("foreign", 1, 10);

        assertThat(run("", List.of("kcat", "-b", broker, "-G", "cats", "-X", "auto.offset.reset=earliest", "-c", "4", "foreign")))
                .contains("1", "4").doesNotContain("5");
        assertThat(kafka("consumer-groups --describe --group cats")).contains("cats foreign 0 4 10 6 - - -");
    }

    // ---- scenario ----

    /** Types the numbers into the console producer, one on each line. */
    private void givenLines(String topic, int first, int last) throws Exception {
        kafka("topics --create --topic " + topic);
        var lines = IntStream.rangeClosed(first, last).mapToObj(number -> number + "\n").collect(Collectors.joining());
        type(lines, "console-producer --topic " + topic);
    }

    /** Runs {@code lab kafka} with these words and returns the lines that it prints. */
    private List<String> kafka(String words) throws Exception {
        return type("", words);
    }

    private List<String> type(String text, String words) throws Exception {
        var libs = System.getProperty("apache.kafka.libs");
        var command = Processes.java("-Dlab.root=" + ROOT, "-jar", LAB.toString(), "kafka", "--libs", libs);
        command.addAll(List.of(words.split(" ")));
        var tool = words.split(" ")[0];
        var beforeSubcommand = List.of("transactions", "features", "metadata-quorum").contains(tool);
        command.addAll(beforeSubcommand ? command.indexOf(tool) + 1 : command.size(),
                List.of("--bootstrap-server", broker));
        return run(text, command);
    }

    /** Returns the lines without the spaces that align columns. */
    static List<String> run(String input, List<String> command) throws IOException, InterruptedException {
        var process = new ProcessBuilder(command).redirectErrorStream(true).start();
        try (var stdin = process.outputWriter(StandardCharsets.UTF_8)) {
            stdin.write(input);
        }
        var output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as("exit code of %s, which printed:%n%s", command, output).isZero();
        return output.lines().map(line -> line.strip().replaceAll("\\s+", " ")).toList();
    }
}
