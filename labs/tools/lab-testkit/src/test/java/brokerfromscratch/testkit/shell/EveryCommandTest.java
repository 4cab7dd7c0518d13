package brokerfromscratch.testkit.shell;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import brokerfromscratch.brokers.machine.Checkout;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.io.PrintStream;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.kstream.Materialized;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.platform.commons.support.ReflectionSupport;

/** One session of three nodes for each broker. A new command needs a line in {@link #session}. */
@DisplayName("Each command of lab jshell")
class EveryCommandTest {
    /** They start programs that this module doesn't have: MirrorMaker is a download, and the console is built later. */
    private static final String NOT_RUN = null;
    private static final String NEEDS_LARGE = "(?s)refused: .*To get the large broker, open ./lab jshell";
    private static final String NEEDS_SMALL = "refused: .*./lab jshell 38";
    private static final String NO_SITES = "refused: there are no sites yet";

    private final ByteArrayOutputStream said = new ByteArrayOutputStream();
    private final PrintStream out = new PrintStream(said, true, StandardCharsets.UTF_8);
    private final PrintStream terminal = System.out;
    private GroupConsumer anna;
    private KafkaStreams app;
    private int node;

    /** A call, and a pattern for what it prints, returns or refuses on each broker. */
    private record Line(String command, Command.Action<Exception> call, String onLarge, String onSmall) {}

    @BeforeEach
    void listen() {
        ShellCommands.printTo(out);
        System.setOut(out);
    }

    @AfterEach
    void close() {
        ShellCommands.close();
        System.clearProperty(OwnBroker.CLASS_PATH);
        System.setOut(terminal);
        ShellCommands.printTo(terminal);
    }

    @Test
    @DisplayName("has a line in this test")
    void complete() throws IOException {
        assertThat(session().stream().map(Line::command)).containsAll(commands());
    }

    @Test
    @Tag("long")
    @DisplayName("gives its result on the large broker, or refuses and leaves the shell usable")
    void large() throws Exception {
        for (var line : session()) {
            play(line, line.onLarge());
        }
    }

    @Test
    @Tag("long")
    @DisplayName("does the same on the small broker, where journal() shows how an uncommitted entry is replaced")
    void small(@TempDir Path classes) throws Exception {
        useSmallBroker(classes);
        for (var line : session()) {
            if (line.command().equals("close")) {
                replaceAnEntry();
            }
            play(line, line.onSmall());
        }
    }

    private List<Line> session() {
        return Stream.of(topicsAndRecords(), disks(), clients(), sites(), faults()).flatMap(List::stream).toList();
    }

    private List<Line> topicsAndRecords() {
        return List.of(
            both("cluster", () -> ShellCommands.cluster(3, "group.initial.rebalance.delay.ms=0", "group.min.session.timeout.ms=1",
                "offsets.topic.num.partitions=1", "transaction.state.log.num.partitions=1"), "broker 3 serves"),
            new Line("cluster", () -> ShellCommands.cluster(3, "zookeeper.connect=127.0.0.1:1"),
                "(?s)refused: .*./lab run --brokers 3 --coordination zookeeper", NOT_RUN),
            both("help", ShellCommands::help, "explains a subject"),
            both("topic", () -> ShellCommands.topic("t"), "topic t has 1 partition"),
            both("produce", () -> ShellCommands.produce("t", "k", "v"), "acknowledged: t-0, offset 0"),
            both("consume", () -> ShellCommands.consume("t"), "t-0  offset 0  k = v"),
            new Line("consume", () -> ShellCommands.consume("__cluster_metadata"), "see log\\(", "journal\\(\\) shows"),
            both("records", () -> out.print(ShellCommands.records("t")), "key = k, value = v"),
            both("awaitRecords", () -> SiteCommands.awaitRecords("t", 1), "k = v"),
            both("topics", () -> out.print(TopicCommands.topics()), "t-0 +\\d +\\[.*] +0 +1"),
            new Line("settings", () -> TopicCommands.settings("t"), "min.insync.replicas=2", "lists no settings"),
            both("replicas", () -> out.print(StateCommands.replicas("t")), "(?s)true +true +1 +1.*only a leader reports"),
            both("leader", () -> out.print(FaultCommands.leader("t", 0)), "[123]"),
            both("leaders", () -> out.print(TopicCommands.leaders("t")), "\\[[123](, [123])*]"),
            onlyLarge("moveLeader", () -> FaultCommands.moveLeader("t", 0, 2), "broker 2 leads t-0"));
    }

    private List<Line> disks() {
        return List.of(
            onlyLarge("log", () -> LogCommands.log("t"), "1, 2, 3  k = v"),
            onlyLarge("log", () -> LogCommands.log("__cluster_metadata"),
                "(?s)is elected as the controller.*topic t is created.*t-0: leader 2 in epoch.*as committed"),
            onlyLarge("awaitCleanup", () -> LogCommands.awaitCleanup("t"), "retention deletes"),
            onlyLarge("segments", () -> ShellCommands.segments("t"), "offsets 0 to 0"),
            onlyLarge("segment", () -> out.print(ShellCommands.segment("t", 2)), "0{20}\\.log"),
            both("hexdump", () -> ShellCommands.hexdump(new byte[] {65}), "41 +\\|A"),
            new Line("journal", OwnBrokerCommands::journal, NEEDS_SMALL, "1, 2, 3 +yes +Produce: .*\\[k = v]"),
            new Line("output", OwnBrokerCommands::output, NEEDS_SMALL, "LEADER"),
            onlyLarge("metrics", () -> out.print(MetricCommands.metrics()), "broker 1  broker 2  broker 3\\RActiveController"),
            new Line("console", ConsoleCommands::console, NOT_RUN, NOT_RUN));
    }

    private List<Line> clients() {
        return List.of(
            both("clients", () -> out.print(ShellCommands.clients().admin().listTopics().names().get()), "\\[t]"),
            both("admin", () -> out.print(ClientCommands.admin().listTopics().names().get()), "\\[t]"),
            both("producer", () -> out.print(ClientCommands.producer().partitionsFor("t")), "topic = t"),
            both("consumer", () -> out.print(ClientCommands.consumer().partitionsFor("t")), "topic = t"),
            onlyLarge("shareConsumer", () -> out.print(ClientCommands.shareConsumer("group.id=q")), "KafkaShareConsumer"),
            onlyLarge("transaction", () -> out.print(ClientCommands.transaction("id")), "KafkaProducer"),
            onlyLarge("transactions", () -> out.print(StateCommands.transactions()), "id +Empty"),
            both("member", () -> anna = ClientCommands.member("anna", "g", "t", "auto.offset.reset=earliest"), "anna reads t-0"),
            both("member.commit", () -> anna.commit(), "anna commits t-0 at 1"),
            both("member.call", () -> out.print(anna.<Object>call(consumer -> consumer.assignment())), "\\[t-0]"),
            both("member.run", () -> anna.run(consumer -> out.print(consumer.subscription())), "\\[t]"),
            both("member.toString", () -> out.print(anna), "anna polls t-0 at 1"),
            both("member.stall", () -> anna.stall(), "anna does not poll"),
            both("member.resume", () -> anna.resume(), "anna polls again"),
            both("watch", ClientCommands::watch, "nothing new|anna"),
            both("group", () -> out.print(StateCommands.group("g")), "t-0 +anna +1 +1 +0"),
            both("coordinator", () -> out.print(FaultCommands.coordinator("g")), "[123]"),
            onlyLarge("awaitNoLag", () -> FaultCommands.awaitNoLag("g"), "g has no lag"),
            both("member.leave", () -> anna.leave(), "anna has closed"),
            both("member.crash", () -> ClientCommands.member("ben", "h", "t", "session.timeout.ms=2000",
                "heartbeat.interval.ms=200").crash(), "ben has crashed"),
            both("streams", () -> app = StreamsCommands.streams(countOfKeys()), "(?s)^(?!.*stopped waiting)"),
            both("stores", () -> StreamsCommands.stores(app), "k = 1"),
            both("counts", () -> ShellCommands.counts("out", 1), "offset 0  k = 1"),
            both("streams", () -> out.print(app.close(Wait.LIMIT)), "true"),
            both("warnings", ClientCommands::warnings, "no client|: "));
    }

    private List<Line> sites() {
        return List.of(
            onlyLarge("sites", SiteCommands::sites, NOT_RUN),
            onlyLarge("twoSites", SiteCommands::twoSites, NO_SITES),
            onlyLarge("site", () -> SiteCommands.site("west"), NO_SITES),
            onlyLarge("delayLink", () -> SiteCommands.delayLink(1), NO_SITES),
            onlyLarge("cutLink", SiteCommands::cutLink, NO_SITES),
            onlyLarge("healLink", SiteCommands::healLink, NO_SITES),
            onlyLarge("killSite", () -> SiteCommands.killSite("west"), NO_SITES),
            onlyLarge("startSite", () -> SiteCommands.startSite("west"), NO_SITES),
            both("closeSites", SiteCommands::closeSites, "^$"));
    }

    private List<Line> faults() {
        return List.of(
            both("next", () -> out.print(FaultCommands.next("DeleteTopics").loseResponse()), "its response is lost"),
            both("leader", () -> out.print(node = OwnBrokerCommands.leader()), "[123]$"),
            both("quorum", () -> out.print(OwnBrokerCommands.quorum()), "broker +leader +term(\\R\\d +-?\\d +\\d+){3}"),
            new Line("trace", () -> TraceCommands.trace("Vote"), "", "can't see votes"),
            new Line("kill", () -> {
                ShellCommands.kill(node = OwnBrokerCommands.leader());
                assertThat(OwnBrokerCommands.leader()).isNotEqualTo(node);
                TraceCommands.trace("off");
            }, "(?s)Vote v\\d: for \\d in epoch \\d+, its log ends at.*yes, epoch", "is gone"),
            both("resume", () -> FaultCommands.resume(node), "is down, not paused"),
            both("restart", () -> ShellCommands.restart(node), "serves again"),
            both("pause", () -> FaultCommands.pause(node), "is paused"),
            both("resume", () -> FaultCommands.resume(node), "runs again"),
            onlyLarge("cut", () -> FaultCommands.cut(node, node % 3 + 1), "nothing passes"),
            onlyLarge("isolate", () -> FaultCommands.isolate(node), "is cut off"),
            both("heal", FaultCommands::heal, "no link is cut"),
            both("stop", () -> FaultCommands.stop(node), "has stopped"),
            both("repair", FaultCommands::repair, "all brokers are running"),
            both("close", () -> {
                ShellCommands.close();
                ShellCommands.cluster();
            }, "refused: there is no cluster yet"));
    }

    /** The first record gives the shell's producer its connection, so that the second arrives before the leader steps down. */
    private void replaceAnEntry() throws Exception {
        ShellCommands.produce("t", "kept");
        var old = OwnBrokerCommands.leader();
        var followers = List.of(old % 3 + 1, (old + 1) % 3 + 1);
        followers.forEach(ShellCommands::kill);
        assertThatThrownBy(() -> ShellCommands.produce("t", "alone")).isInstanceOf(TimeoutException.class);
        ShellCommands.kill(old);
        assertThat(answerTo(OwnBrokerCommands::journal)).containsPattern(old + " +\\? +Produce: .*\\[alone]");

        followers.forEach(ShellCommands::restart);
        assertThat(answerTo(OwnBrokerCommands::journal))
            .containsPattern("(?m)^(\\d+) +\\d+ +" + old + " +no +Produce: .*\\[alone]\\R\\1 +\\d+ +\\d, \\d +yes +\\(empty\\)");

        ShellCommands.restart(old);
        assertThat(answerTo(OwnBrokerCommands::journal)).containsPattern("1, 2, 3 +yes +Produce: .*\\[kept]")
            .doesNotContain("alone");
    }

    private static Line both(String command, Command.Action<Exception> call, String expected) {
        return new Line(command, call, expected, expected);
    }

    private static Line onlyLarge(String command, Command.Action<Exception> call, String expected) {
        return new Line(command, call, expected, NEEDS_LARGE);
    }

    private void play(Line line, String expected) throws Exception {
        if (expected != null) {
            var answer = answerTo(line.call());
            assertThat(answer).as(line.command()).containsPattern(expected);
            assertThat(answer.contains("refused: ")).as(answer).isEqualTo(expected.contains("refused: "));
        }
    }

    private String answerTo(Command.Action<Exception> call) throws Exception {
        said.reset();
        try {
            call.perform();
        } catch (Refusal refusal) {
            out.print("refused: " + refusal.getMessage());
        }
        return said.toString(StandardCharsets.UTF_8).replaceAll("\\d+ s: waiting for .*\r +\r", "");
    }

    private static StreamsBuilder countOfKeys() {
        var builder = new StreamsBuilder();
        builder.stream("t").groupByKey().count(Materialized.as("n")).toStream().to("out");
        return builder;
    }

    private static void useSmallBroker(Path classes) throws IOException {
        var classPath = System.getProperty("java.class.path");
        var arguments = new ArrayList<>(List.of("-proc:none", "-cp", classPath, "-d", classes.toString()));
        try (var sources = Files.list(Checkout.root().resolve("solutions/31-38-own-broker/src/main/java/ownbroker"))) {
            sources.map(Path::toString).forEach(arguments::add);
        }
        assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, arguments.toArray(String[]::new))).isZero();
        System.setProperty(OwnBroker.CLASS_PATH, classes + File.pathSeparator + classPath);
    }

    /** Returns the commands that JShell imports, and those of a member as {@code member.name}. */
    static Set<String> commands() throws IOException {
        var verbs = Files.readString(Checkout.root().resolve("labs/tools/lab-testkit/src/main/jshell/verbs.jsh"));
        var names = new TreeSet<String>();
        Pattern.compile("import static (\\S+)\\.\\*").matcher(verbs).results()
            .flatMap(each -> publicMethods(ReflectionSupport.tryToLoadClass(each.group(1)).toOptional().orElseThrow()))
            .forEach(names::add);
        publicMethods(GroupConsumer.class).forEach(name -> names.add("member." + name));
        return names;
    }

    private static Stream<String> publicMethods(Class<?> type) {
        return Stream.of(type.getDeclaredMethods()).filter(each -> Modifier.isPublic(each.getModifiers())).map(Method::getName);
    }
}
