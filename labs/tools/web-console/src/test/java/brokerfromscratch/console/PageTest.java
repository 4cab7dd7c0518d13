package brokerfromscratch.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.given;

import brokerfromscratch.brokers.BrokerJar;
import brokerfromscratch.browser.Browser;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.apache.kafka.common.utils.Utils;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/** All tests share three brokers and a browser. The one that kills a broker is the last. */
@DisplayName("In a browser")
@EnabledIf(value = "brokerfromscratch.browser.Browser#isInstalled",
    disabledReason = "the page of the console is tested only if chromium and chromedriver are on the PATH")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("long")
class PageTest {
    private static final int FAILOVERS = 4;

    @TempDir
    private static Path folder;
    private static Console console;
    private static WebServer server;
    private static Browser browser;

    @BeforeAll
    static void start() throws Exception {
        browser = Browser.desktop();
        console = new Console();
        var jar = Path.of(System.getProperty("mini-broker.jar"));
        console.start(folder, BrokerJar.of(jar), jar);
        server = new WebServer(console, 0);
        // a few readings are enough, and drawing the growing bars would keep a processor busy
        Browser.eventually(() -> assertThat(console.view("readings").partitions()).hasSize(3).allMatch(PageTest::hasRecords));
        console.perform("traffic", new Form(Map.of("topic", "readings", "acks", "off")::get));
    }

    @AfterAll
    static void end() {
        var started = ProcessHandle.current().descendants().toList();
        Stream.of(browser, server, console).forEach(part -> Utils.closeQuietly(part, "part of the test"));
        Browser.eventually(() -> assertThat(started).filteredOn(ProcessHandle::isAlive).extracting(ProcessHandle::info)
            .as("processes that are left").isEmpty());
    }

    @Test
    @DisplayName("each replica, also a follower, shows where its log ends")
    void replicas() {
        open("replicas", "readings");

        Browser.eventually(() -> assertThat(browser.texts(".replica .end")).hasSize(9).allMatch(end -> end.matches("[1-9].*")));
    }

    @Test
    @Tag("by-name")
    @EnabledIfSystemProperty(named = "console.all", matches = "true", disabledReason = "runs with -Dconsole.all")
    @DisplayName("a topic is created, changed and deleted, and a wrong setting gets the broker's error")
    void topics() {
        open("topics", "greetings");
        submit("#create", Map.of("name", "alarms", "partitions", "2"));
        browser.awaitText("#description", "2 partitions, 3 replicas each");

        submit("#set", Map.of("setting", "retention.ms", "value", "<b>soon</b>"));
        browser.awaitText("#message", "InvalidConfigurationException: Invalid value <b>soon</b> for configuration retention.ms");
        submit("#set", Map.of("value", "123456"));
        browser.awaitText("#settings b", "123456");

        browser.click("[data-action=delete]");
        browser.confirm();
        Browser.eventually(() -> assertThat(browser.texts("#topic option")).contains("readings").doesNotContain("alarms"));
        browser.awaitText("#doubt", "There is no topic alarms");
    }

    @Test
    @Tag("by-name")
    @EnabledIfSystemProperty(named = "console.all", matches = "true", disabledReason = "runs with -Dconsole.all")
    @DisplayName("a consumer that is added gets the partitions and commits, and gives them up when it is stopped")
    void groups() {
        open("groups", "readings");

        browser.click("[data-action=add-consumer]");
        browser.awaitText(".member", "3 partitions");
        Browser.eventually(() -> assertThat(browser.texts("[data-title=Committed]")).anyMatch(each -> each.matches("[1-9].*")));

        browser.click("[data-action=stop-consumer]");
        browser.awaitText("[data-title='Read by']", "nobody");
    }

    @Test
    @Tag("by-name")
    @EnabledIfSystemProperty(named = "console.all", matches = "true", disabledReason = "runs with -Dconsole.all")
    @DisplayName("a share group shows which records are acquired, acknowledged and archived")
    void shareGroup() throws Exception {
        var address = Map.<String, Object>of("bootstrap.servers", console.bootstrapServers());
        var settings = new HashMap<>(address);
        settings.putAll(Map.of("group.id", "<b>jobs</b>", "share.acknowledgement.mode", "explicit"));
        try (var admin = Admin.create(address);
            var producer = new KafkaProducer<>(address, new StringSerializer(), new StringSerializer());
            var worker = new KafkaShareConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
            admin.createTopics(List.of(new NewTopic("jobs", 1, (short) 3))).all().get();
            var earliest = new AlterConfigOp(new ConfigEntry("share.auto.offset.reset", "earliest"), AlterConfigOp.OpType.SET);
            admin.incrementalAlterConfigs(Map.of(new ConfigResource(ConfigResource.Type.GROUP, "<b>jobs</b>"), List.of(earliest)))
                .all().get();
            Stream.of("a", "b", "c").forEach(job -> producer.send(new ProducerRecord<>("jobs", job)));
            producer.flush();
            worker.subscribe(List.of("jobs"));
            var jobs = worker.poll(Duration.ofSeconds(60)).records(new TopicPartition("jobs", 0));
            worker.acknowledge(jobs.get(1), AcknowledgeType.ACCEPT);
            worker.acknowledge(jobs.get(2), AcknowledgeType.REJECT);
            worker.commitSync();

            open("groups", "jobs");
            browser.awaitText(".queue h3", "<b>jobs</b>");
            Browser.eventually(() -> assertThat(browser.texts(".jobs li")).containsExactly("● 0", "✓ 1", "✕ 2"));
        }
    }

    @Test
    @Tag("by-name")
    @EnabledIfSystemProperty(named = "console.all", matches = "true", disabledReason = "runs with -Dconsole.all")
    @DisplayName("a consumer with the new protocol shows its epoch, and is removed some time after it was killed")
    void nextGenerationGroups() {
        open("groups", "readings");

        browser.click("[data-action=add-new-consumer]");
        browser.awaitText(".member .epoch", "epoch 2");

        browser.click("[data-action=kill-consumer]");
        browser.awaitText(".member", "killed, still a member");
        Browser.eventually(() -> assertThat(browser.texts(".member")).isEmpty());
    }

    @Test
    @Order(Integer.MAX_VALUE - 1)
    @Tag("by-name")
    @EnabledIfSystemProperty(named = "console.all", matches = "true", disabledReason = "runs with -Dconsole.all")
    @DisplayName("readings that only a killed leader had are shown as lost, and the page names the learner's classes")
    void loss() {
        console.showWhoseCode(List.of("Yours in 13-replication: <AcksAll>"));
        open("replicas", "readings");
        browser.awaitText("#code b", "<AcksAll>");
        browser.click("#acks [value='1']");
        browser.awaitText("#traffic", "acknowledged");
        var leader = console.view("readings").partitions().get(0).leader();
        var followers = Stream.of(1, 2, 3).filter(id -> id != leader).toList();

        followers.forEach(id -> press(id, "pause"));
        Browser.eventually(() -> assertThat(console.view("readings").partitions().get(0))
            .matches(partition -> partition.replicas().get(leader - 1).logEndOffset() > partition.highWatermark() + 10));
        assertThat(browser.texts("#lost")).containsExactly("");
        press(leader, "kill");
        followers.forEach(id -> press(id, "resume"));

        browser.awaitText("#events .loss", "readings are lost. They were acknowledged with acks=1");
        browser.awaitText("#lost", "acknowledged and lost");
        browser.click("#acks [value=off]");
        press(leader, "start");
    }

    @Test
    @DisplayName("a console that is given one address finds the other brokers, and goes on looking")
    void oneAddress() throws InterruptedException {
        try (var watch = new ClusterWatch(console.bootstrapServers().split(",")[0], Login.NONE, new Events())) {
            watch.connect();
            watch.look();

            Browser.eventually(() -> {
                watch.look();
                assertThat(watch.latest().nodes()).hasSize(3).allMatch(Cluster.Node::answers);
            });
        }
    }

    @Test
    @DisplayName("an open Records tab shows the newest records of a burst, and drops them when their topic is replaced")
    void burst() throws Exception {
        var address = Map.<String, Object>of("bootstrap.servers", console.bootstrapServers());
        var topic = List.of(new NewTopic("burst", 3, (short) 3));
        try (var admin = Admin.create(address);
            var producer = new KafkaProducer<>(address, new StringSerializer(), new StringSerializer())) {
            admin.createTopics(topic).all().get();
            producer.send(new ProducerRecord<>("burst", 0, 1_000L, null, "first")).get();
            open("records", "burst");
            browser.awaitText("#records [data-title=Value]", "first");

            var startMs = System.currentTimeMillis() - 1_000;
            IntStream.range(0, 450).forEach(i -> producer.send(new ProducerRecord<>("burst", i % 3, startMs + i, null, "" + i)));
            Browser.eventually(() -> assertThat(browser.texts("#records [data-title=Value]"))
                .isEqualTo(IntStream.range(0, 100).mapToObj(i -> "" + (449 - i)).toList()));

            admin.deleteTopics(List.of("burst")).all().get();
            admin.createTopics(topic).all().get();
            browser.awaitText("#records", "Waiting for records");
        }
    }

    @Test
    @DisplayName("an open Records tab shows a new record with an old timestamp, and drops deleted records and an old message")
    void sameAsReload() throws Exception {
        var address = Map.<String, Object>of("bootstrap.servers", console.bootstrapServers());
        try (var admin = Admin.create(address);
            var producer = new KafkaProducer<>(address, new StringSerializer(), new StringSerializer())) {
            admin.createTopics(List.of(new NewTopic("late", 1, (short) 3))).all().get();
            producer.send(new ProducerRecord<>("late", "first")).get();
            open("records", "late");
            write("", "second");

            producer.send(new ProducerRecord<>("late", 0, 1_000L, null, "old"));
            awaitValues("old", "second", "first");
            admin.deleteRecords(Map.of(new TopicPartition("late", 0), RecordsToDelete.beforeOffset(1))).all().get();
            awaitValues("old", "second");
            admin.deleteTopics(List.of("late")).all().get();
            awaitValues();
            Browser.eventually(() -> assertThat(browser.texts("#message")).containsExactly(""));
        }
    }

    private static void awaitValues(String... values) {
        Browser.eventually(() -> assertThat(browser.texts("#records [data-title=Value]")).containsExactly(values));
    }

    @Test
    @DisplayName("an offset beyond the log's end has a negative lag, in the group's table and in a line of its own in the graph")
    void beyondTheEnd() throws Exception {
        var first = new TopicPartition("readings", 0);
        try (var admin = Admin.create(Map.of("bootstrap.servers", console.bootstrapServers()))) {
            var end = admin.listOffsets(Map.of(first, OffsetSpec.latest())).partitionResult(first).get().offset();
            admin.alterConsumerGroupOffsets("ahead", Map.of(first, new OffsetAndMetadata(end + 3))).all().get();

            open("groups", "readings");
            browser.awaitText("[data-title=Lag]", "-3 beyond the end");
            browser.awaitText("#events li", "Group ahead is beyond the end of readings-0.");
            open("graphs", "readings");
            browser.awaitText("#graphs .u-series", "ahead, beyond the end-3");
            admin.deleteConsumerGroups(List.of("ahead")).all().get();
        }
    }

    private static void press(int broker, String button) {
        browser.click("#broker-" + broker + " [data-button=" + button + "]");
    }

    @Test
    @Order(Integer.MAX_VALUE)
    @DisplayName("a killed leader is replaced within five seconds, and each acknowledged line is still there, as it was typed")
    void kill() {
        var lines = List.of("<img src=x onerror=alert(1)>", "Grüße & 温度 +5%", "  </td>\"data: ");
        open("records", "greetings");
        var keys = List.of("f", "a", "b");                           // one for each partition
        IntStream.range(0, 3).forEach(i -> write(keys.get(i), lines.get(i)));
        open("replicas", "greetings");

        var partition = killLeaderThatIsReplacedWithin(Duration.ofSeconds(5));

        Browser.eventually(() -> assertThat(browser.texts("#alerts b")).contains("BrokerDown", "UnderReplicatedPartitions"));
        browser.awaitText("#events li", "Broker " + partition.leader() + " leaves the in-sync replicas");
        open("graphs", "greetings");
        browser.awaitText("#events li:has(.number)", "You kill broker " + partition.leader());
        browser.awaitText("#events li:has(.number)", "now leads");
        Browser.eventually(() -> assertThat(browser.run("""
            const area = element => element.offsetWidth * element.offsetHeight;
            return [...document.querySelectorAll('.uplot')].reduce((sum, plot) => sum + area(plot), 0)
              > 0.75 * area(document.getElementById('past'));""")).as("the graphs fill their panel").isEqualTo(true));
        Browser.eventually(() -> assertThat(browser.texts("#graphs .u-label")).contains("in", "broker " + partition.leader()));
        open("records", "greetings");
        Browser.eventually(() -> assertThat(browser.texts("#records [data-title=Value]"))
            .containsExactlyInAnyOrderElementsOf(lines));
    }

    /** A slow failover is slow each time, but a busy computer delays only some. So a late one is tried again. */
    private static Cluster.Partition killLeaderThatIsReplacedWithin(Duration limit) {
        var waits = new ArrayList<Duration>();
        while (waits.size() < FAILOVERS) {
            Browser.eventually(() -> assertThat(browser.texts(".replica.in-sync")).hasSize(6));
            var partition = ledByAnotherThanTheController();
            var waited = browser.clickAndAwaitChange("#broker-" + partition.leader() + " [data-button=kill]",
                "#partition-" + partition.index() + " .leader .name");
            if (waited.compareTo(limit) < 0) {
                return partition;
            }
            waits.add(waited);
            press(partition.leader(), "start");
        }
        throw new AssertionError("gave up waiting for a failover within " + limit + "; the page showed them after " + waits);
    }

    /** If the controller is killed, an election comes first, and that takes a random time. */
    private static Cluster.Partition ledByAnotherThanTheController() {
        var view = given().atMost(Duration.ofSeconds(60)).until(() -> console.view("greetings"), each -> each.controller() != null
            && each.partitions().stream().allMatch(PageTest::hasRecords));
        return view.partitions().stream().min(Comparator.comparing(each -> each.leader() == view.controller().id()))
            .orElseThrow();
    }

    private static boolean hasRecords(Cluster.Partition partition) {
        return partition.highWatermark() != null && partition.highWatermark() > 0;
    }

    private static void open(String tab, String topic) {
        browser.open(server.url() + "#tab=" + tab + "&topic=" + topic);
        browser.awaitText("[aria-current=true][data-tab=" + tab + "]", "");
        browser.awaitText("#topic :checked", topic);
    }

    private static void write(String key, String line) {
        submit("#write", Map.of("key", key, "line", line));
        browser.awaitText("#write button:enabled", "Send");
        browser.awaitText("#message", "Acknowledged");
    }

    private static void submit(String form, Map<String, String> fields) {
        fields.forEach((name, text) -> browser.fill(form + " [name=" + name + "]", text));
        browser.click(form + " button");
    }
}
