package brokerfromscratch.testkit.shell;

import static brokerfromscratch.testkit.shell.ClientCommands.member;
import static brokerfromscratch.testkit.shell.ShellCommands.clients;
import static brokerfromscratch.testkit.shell.ShellCommands.cluster;
import static brokerfromscratch.testkit.shell.ShellCommands.consume;
import static brokerfromscratch.testkit.shell.ShellCommands.kill;
import static brokerfromscratch.testkit.shell.ShellCommands.produce;
import static brokerfromscratch.testkit.shell.ShellCommands.segments;
import static brokerfromscratch.testkit.shell.ShellCommands.topic;
import static brokerfromscratch.testkit.shell.StreamsCommands.streams;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import brokerfromscratch.testkit.Patience;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.kstream.Materialized;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The transcripts of book/jshell.adoc test the usual answers. These are the cases beside them. */
@Tag("long")
@DisplayName("The answers of lab jshell")
class AnswersTest {
    private final ByteArrayOutputStream said = new ByteArrayOutputStream();

    @BeforeEach
    void start() {
        ShellCommands.printTo(new PrintStream(said, true, StandardCharsets.UTF_8));
        cluster(1, "group.initial.rebalance.delay.ms=0", "offsets.topic.num.partitions=1");
    }

    @AfterEach
    void close() {
        ShellCommands.close();
        ShellCommands.printTo(System.out);
    }

    @Test
    @DisplayName("say why they are empty")
    void empty() throws Exception {
        topic("readings");
        consume("readings");
        consume("raedings");
        segments("redings");

        assertThat(text()).contains("readings has no records yet", "there is no topic raedings, only readings",
            "there is no topic redings");
    }

    @Test
    @DisplayName("come from the leader's disk if broker 1 is down, and name the cause of a timeout")
    void brokersDown() throws Exception {
        cluster(3);
        topic("readings", "replicas=2,3,1");
        kill(1);
        produce("readings", "-18");
        segments("readings");
        assertThat(text()).containsPattern("readings-0 on the disk of broker [23] .leader.").contains("offsets 0 to 0");

        kill(3);
        assertThatThrownBy(() -> produce("readings", "-17")).hasMessageContainingAll("broker 3 is down", "elect a controller");
    }

    @Test
    @DisplayName("name an internal topic as soon as it exists")
    void internalTopic() throws Exception {
        topic("readings");
        assertThat(TopicCommands.topics().toString()).doesNotContain("internal");

        member("anna", "monitors", "readings");
        assertThat(TopicCommands.topics().toString()).contains("__consumer_offsets").doesNotContain("__transaction_state");
    }

    @Test
    @DisplayName("say in plain words that a coordinator is lost")
    void lostCoordinator() {
        kill(1);

        assertThatThrownBy(() -> StateCommands.group("monitors"))
            .hasMessage("cannot get the group monitors from the coordinator: no answer in time; broker 1 is down");
    }

    @Test
    @DisplayName("say if a short setting has to wait for a slow check")
    void slowCheck() {
        cluster(1, "producer.id.expiration.ms=1000", "auto.leader.rebalance.enable=true");

        assertThat(text()).contains("producer ids only every 10 minutes", "leaders return only every 5 minutes");
    }

    @Test
    @DisplayName("show that a member commits when it leaves, but not when it crashes")
    void crash() throws Exception {
        produce("readings", "-18");
        String[] settings = {"auto.offset.reset=earliest", "auto.commit.interval.ms=600000", "group.instance.id=a"};
        member("anna", "monitors", "readings", settings).crash();
        member("ben", "monitors", "readings", settings).leave();
        member("cleo", "monitors", "readings", settings);

        assertThat(text()).contains("ben reads readings-0  offset 0  -18  (again)", "cleo reads nothing yet");
    }

    @Test
    @DisplayName("begin at the end for a new group of clients(), as in Kafka")
    void newGroup() {
        produce("readings", 2);
        var consumer = clients().consumer(Map.of("group.id", "monitors"));
        consumer.assign(List.of(new TopicPartition("readings", 0)));

        assertThat(consumer.position(new TopicPartition("readings", 0))).isEqualTo(2);
    }

    @Test
    @DisplayName("leave no client running after a new cluster")
    void newCluster() {
        var builder = new StreamsBuilder();
        builder.stream("readings").groupByKey().count();
        streams(builder, "client.id=leftover");
        member("leftover", "leftovers", "readings");
        ClientCommands.producer("client.id=leftover");
        ClientCommands.admin("client.id=leftover");
        assertThat(leftovers()).isNotEmpty();
        cluster(1);

        Patience.await("the threads of the clients have ended").until(() -> leftovers().isEmpty());
    }

    @Test
    @DisplayName("do not take the records of a topic that was made again for the old ones")
    void topicMadeAgain() throws Exception {
        produce("readings", "c7", "-18", 1_000);
        member("anna", "monitors", "readings", "auto.offset.reset=earliest", "enable.auto.commit=false").leave();
        ClientCommands.admin().deleteTopics(List.of("readings")).all().get();
        produce("readings", "c7", "-18", 1_000);
        member("ben", "monitors", "readings", "auto.offset.reset=earliest");

        assertThat(text()).contains("ben reads readings-0  offset 0").doesNotContain("(again)");
    }

    @Test
    @DisplayName("follow num.partitions, and the partitions that Admin adds")
    void partitions() throws Exception {
        cluster(1, "num.partitions=2");
        produce("readings", "c3", "-18");
        ClientCommands.admin().createPartitions(Map.of("readings", NewPartitions.increaseTo(3))).all().get();
        produce("readings", "c3", "-17");

        assertThat(text()).containsSubsequence("acknowledged: readings-1", "acknowledged: readings-2");
    }

    @Test
    @DisplayName("show the whole store after the other instance has closed, and name the missing part before")
    void closedInstance() throws Exception {
        cluster(1, "group.initial.rebalance.delay.ms=0", "group.min.session.timeout.ms=3000", "num.partitions=2");
        var builder = new StreamsBuilder();
        builder.stream("readings").groupByKey().count(Materialized.as("counts"));
        String[] settings = {"application.id=counter", "session.timeout.ms=3000", "heartbeat.interval.ms=200"};
        var one = streams(builder, settings);
        var two = streams(builder, settings);
        produce("readings", 6);
        StreamsCommands.stores(two);
        assertThat(text()).containsPattern("the keys of readings-[01] are not shown");

        said.reset();
        one.close();
        StreamsCommands.stores(two);
        assertThat(text().lines().filter(line -> line.matches(" +k. = 1"))).hasSize(6);
    }

    @Test
    @DisplayName("say how late the broker can notice the timeout of a transaction")
    void transactionTimeout() {
        ClientCommands.transaction("monitor", "transaction.timeout.ms=1000");

        assertThat(text()).contains("every 500 ms here, every 10 s by default");
    }

    @Test
    @DisplayName("remark on a setting in the place of a value, and show the time of a record on request")
    void settings() throws Exception {
        produce("readings", "c7", "celsius=-18", 1_000);
        produce("readings", "-17", "acks=0");
        consume("readings", "print.timestamp=true");

        assertThat(text()).containsOnlyOnce("is sent as the record's value").contains("celsius=-18  CreateTime 1000");
    }

    @Test
    @DisplayName("wait until the new protocol has assigned an added partition, and not for a deleted topic")
    void changedTopic() throws Exception {
        topic("readings");
        member("anna", "monitors", "readings", "group.protocol=consumer", "allow.auto.create.topics=false");
        topic("readings", 2);
        assertThat(text()).contains("anna gets readings-1");

        ClientCommands.admin().deleteTopics(List.of("readings")).all().get();
        ClientCommands.watch();
        assertThat(text()).contains("anna subscribes to readings, which does not exist").doesNotContain("stopped waiting");
    }

    private static List<Thread> leftovers() {
        return Thread.getAllStackTraces().keySet().stream().filter(thread -> thread.getName().contains("leftover")).toList();
    }

    private String text() {
        return said.toString(StandardCharsets.UTF_8);
    }
}
