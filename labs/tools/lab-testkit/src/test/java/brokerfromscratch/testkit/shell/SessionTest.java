package brokerfromscratch.testkit.shell;

import static org.assertj.core.api.Assertions.assertThat;

import brokerfromscratch.brokers.machine.Checkout;
import brokerfromscratch.testkit.Patience;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import jdk.jshell.JShell;
import jdk.jshell.Snippet;
import jdk.jshell.SnippetEvent;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("long")
@DisplayName("In a real JShell")
class SessionTest {
    private static final ByteArrayOutputStream SAID = new ByteArrayOutputStream();
    private static JShell shell;

    @BeforeAll
    static void start() throws IOException {
        var classPath = System.getProperty("java.class.path");
        var out = new PrintStream(SAID, true, StandardCharsets.UTF_8);
        shell = JShell.builder().out(out).err(out).remoteVMOptions("-XX:TieredStopAtLevel=1", "-cp", classPath)
            .compilerOptions("-cp", classPath).build();
        Files.readAllLines(Checkout.root().resolve("labs/tools/lab-testkit/src/main/jshell/verbs.jsh")).stream()
            .filter(line -> line.startsWith("import ")).forEach(line -> type(line + ";"));
        type("Warnings.holdBack()");
        type("MemoryStores.makeDefault()");
    }

    @AfterAll
    static void close() {
        try (var closing = shell) {
            type("close()");
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        classic  | produce("t", "loop")
        classic  | anna.call(c -> c.assignment())
        classic  | anna.run(c -> { while (true) {} })
        classic  | anna.run(c -> { while (true) { c.commitAsync(); c.poll(Duration.ZERO); } })
        consumer | anna.run(c -> { while (true) { c.poll(Duration.ofMillis(100)); System.out.println("has polled"); } })
        """)
    @DisplayName("a member reads on after Ctrl-C in a loop")
    void interrupted(String protocol, String command) {
        type("cluster(1, \"group.initial.rebalance.delay.ms=0\", \"offsets.topic.num.partitions=1\")");
        type("var anna = member(\"anna\", \"g\", \"t\", \"group.protocol=" + protocol + "\");");
        var sign = command.contains("has polled") ? "has polled" : "begun";
        for (int i = 0; i < 3; i++) {
            SAID.reset();
            var loop = evaluate("for (System.out.println(\"begun\"); true;) " + command + ";");
            Patience.await("the loop has begun").until(() -> text().contains(sign));
            shell.stop();
            loop.join();
            type("produce(\"t\", \"after\")");

            assertThat(text()).containsPattern("anna reads .* after");
        }
    }

    @Test
    @DisplayName("a slip shows only the typed line, but an exception of the broker's classes keeps its frames")
    void slips() {
        type("cluster(1, \"group.initial.rebalance.delay.ms=0\", \"offsets.topic.num.partitions=1\")");

        assertThat(frames("kill(4)")).hasSize(1);
        assertThat(frames("producer(\"acks=7\")")).hasSize(1);
        assertThat(frames("next(\"Produce\").failWith(\"NO_SUCH_ERROR\")")).hasSize(1);
        assertThat(frames("member(\"anna\", \"g\", \"t\").call(c -> minibroker.share.RecordState.of((byte) 9))"))
            .anyMatch(frame -> frame.getClassName().endsWith("RecordState"));
    }

    @Test
    @DisplayName("the example for queues runs, and group and log show its share group")
    void queues() {
        Help.subjects().get("queues").lines().filter(line -> line.endsWith(";")).forEach(SessionTest::type);
        type("log(\"__share_group_state\")");
        type("log(\"__consumer_offsets\")");

        assertThat(text()).containsPattern("jobs-0 +consumer-q-\\d+ +0 +3 +1")
            .contains("deliveryCount = 2", "only Apache Kafka has __share_group_state", "1 to 2 ACKNOWLEDGED");
    }

    @Test
    @DisplayName("a Streams program that dies says why, once, whether or not streams(...) has started it")
    void streamsProgramDies() {
        type("cluster(1, \"group.initial.rebalance.delay.ms=0\", \"offsets.topic.num.partitions=1\")");
        type("var b = new StreamsBuilder();");
        type("b.stream(\"in\").foreach((key, value) -> { throw new ArithmeticException(\"too warm\"); });");
        type("var settings = Map.of(\"application.id\", \"by-hand\", \"bootstrap.servers\", cluster().bootstrapServers());");
        type("var byHand = new KafkaStreams(b.build(), new StreamsConfig(settings));");
        SAID.reset();

        type("byHand.start()");
        Patience.await("the reason").until(() -> text().contains("by-hand ends with MissingSourceTopicException"));
        type("streams(b)");
        type("produce(\"in\", \"-2\")");

        assertThat(text()).containsOnlyOnce("app-1 ends with").containsOnlyOnce("ArithmeticException: too warm");
    }

    @Test
    @DisplayName("a Streams program of your own gets its default stores in memory, and is told so")
    void defaultStore() {
        type("var counting = new StreamsBuilder();");
        type("counting.stream(\"in\", Consumed.with(Serdes.String(), Serdes.String())).groupByKey()"
            + ".count(Materialized.as(\"n\"));");

        type("var driver = new TopologyTestDriver(counting.build());");

        assertThat(evaluate("driver.getKeyValueStore(\"n\").persistent()").join().value()).isEqualTo("false");
        assertThat(text()).contains("RocksDB is not downloaded");
        type("driver.close()");
    }

    @ParameterizedTest
    @ValueSource(strings = {"replicas(\"wide\")", "metrics(\"kafka\")"})
    @DisplayName("a table that JShell would cut is printed with all its rows, but only if it is the result")
    void longTable(String command) {
        type("cluster(1)");
        type("topic(\"wide\", 24)");
        type("var table = " + command + ";");
        SAID.reset();

        var rows = evaluate("table.size()").join().value();
        assertThat(evaluate("table.toString()").join().value()).hasSizeGreaterThan(1_000);
        assertThat(evaluate("table").join().value()).isEqualTo("the table above, with " + rows + " rows");
        assertThat(text().lines()).filteredOn(line -> line.matches(".* -?[\\d.]+") && !line.endsWith("broker 1"))
            .hasSize(Integer.parseInt(rows));
    }

    private static CompletableFuture<SnippetEvent> evaluate(String line) {
        return CompletableFuture.supplyAsync(() -> shell.eval(line).get(0)).orTimeout(1, TimeUnit.MINUTES);
    }

    private static void type(String line) {
        var event = evaluate(line).join();
        assertThat(event.status()).as(line).isEqualTo(Snippet.Status.VALID);
        assertThat(event.exception()).as(line).isNull();
    }

    private static StackTraceElement[] frames(String line) {
        return evaluate(line).join().exception().getStackTrace();
    }

    private static String text() {
        return SAID.toString(StandardCharsets.UTF_8);
    }
}
