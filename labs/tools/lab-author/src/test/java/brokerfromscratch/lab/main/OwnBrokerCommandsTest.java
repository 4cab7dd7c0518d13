package brokerfromscratch.lab.main;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import brokerfromscratch.brokers.machine.Checkout;
import brokerfromscratch.brokers.machine.Processes;
import brokerfromscratch.lab.ChildProcess;
import brokerfromscratch.lab.Folders;
import brokerfromscratch.lab.Repository;
import brokerfromscratch.lab.course.Course;
import brokerfromscratch.lab.pieces.Pieces;
import brokerfromscratch.lab.project.Pace;
import brokerfromscratch.lab.project.Stop;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/**
 * Each test has its own learner's project, in a repository whose other folders are links to the built one. The class is in this
 * module, because it needs the jar of the lab command.
 */
@DisplayName("With the small broker,")
@Tag("long")
@Timeout(value = 600, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "it uses symbolic links and SIGTERM")
class OwnBrokerCommandsTest {
    private static final String LISTENS = "Clients can connect to ";
    private static final List<String> LINKED = List.of("labs/tools", "labs/31-38-own-broker/steps", "solutions", "mini-broker");
    private static final Pieces OURS = Pieces.read(Checkout.root().resolve("solutions/31-38-own-broker"));

    private Path root;
    private Path sources;
    private Process running;                        // null until a test starts lab run

    @BeforeEach
    void linkRepository(@TempDir Path folder) throws IOException {
        root = folder.resolve("my course");
        sources = Files.createDirectories(root.resolve("labs/31-38-own-broker/src/main/java"));
        for (var part : LINKED) {
            Files.createSymbolicLink(root.resolve(part), Checkout.root().resolve(part));
        }
    }

    @AfterEach
    void stop() throws IOException {
        Processes.kill(running);
        for (var part : LINKED) {
            Files.delete(root.resolve(part));       // otherwise JUnit warns about each link
        }
    }

    @Test
    @DisplayName("lab run explains a program that does not compile or that ends, and options that do not fit")
    void cannotStart() throws IOException {
        Folders.write(sources.resolve("ownbroker/Main.java"),
            "package ownbroker; class Main { public static void main(String[] a) { System.out.println(bye); } }");
        assertThat(lab(1, "run 31 --port 0")).contains("does not compile yet", "Main.java:1");

        replace("Main.java", "bye", "\"bye\"");
        assertThat(lab(1, "run 31 --port 0")).containsSubsequence("bye", "has ended with exit code 0 before it listened");
        assertThat(lab(2, "run 35 --port 0 --brokers 3")).contains("from lab 36 on");
        assertThat(lab(2, "run 35 --port 0 --secure")).contains("--secure is for the large broker");
    }

    @Test
    @DisplayName("lab run starts the first program, ends it together with itself, and keeps the data until --empty")
    void firstProgram() throws IOException {
        Folders.fill(sources, OURS.programAfter(OURS.named(31, "first-request")));
        var kept = root.resolve("target/own-broker/one/broker-1/data/journal");
        Folders.write(kept, "records");

        start("run 31 --port 0", LISTENS, "Listening on port");
        assertThat(lab(1, "run 31 --port 0 --empty")).contains("already");
        var nodes = running.children().toList();
        running.destroy();
        running.onExit().join();
        assertThat(nodes).hasSize(1).noneMatch(ProcessHandle::isAlive);
        assertThat(kept).exists();

        start("run 31 --port 0 --empty", LISTENS);
        assertThat(kept).doesNotExist();
    }

    @Test
    @DisplayName("lab run starts three nodes that elect nobody, stops and starts one of them, and notices an edit")
    void threeNodes() throws IOException {
        Folders.fill(sources, OURS.programAfter(36, 1));
        start("run 36 --brokers 3 --port 0", LISTENS, "[1] ready", "[2] ready", "[3] ready", "Until lab 37");

        assertThat(lab(1, "run wipe 2")).contains("Stop it first");
        lab(0, "run stop 2");
        assertThat(running.children()).hasSize(2);
        assertThat(lab(0, "run start 2")).doesNotContain("old code");
        assertThat(running.children()).hasSize(3);
        replace("Main.java", "ready: ", "listening: ");
        assertThat(lab(0, "run restart 2")).contains("running the old code");
    }

    @Test
    @DisplayName("JShell names a missing request, and shows an exception instead of waiting for the retries")
    void halfBuilt() throws IOException {
        Folders.fill(sources, OURS.programAfter(OURS.named(32, "handle-producer-id")));

        assertThat(jshell(1, "32", """
            topic("t", 2)
            consume("t")
            log("t")
            produce("t", "v")
            output()
            kill()
            restart()
            """)).containsSubsequence("topic t has 2 partitions", "needs the request Fetch", "needs the large broker",
                "PRODUCE has no code yet", "at ownbroker.Broker", "instead of answering Produce", "ready: ", "until lab 33");
    }

    @Test
    @DisplayName("JShell runs the examples of its help and survives the leader's death, without any optional request")
    void onlyNeededRequests() throws IOException {
        Folders.fill(sources, OURS.programAfter(38, 3));
        replace("Versions.java", ".*(DESCRIBE_CONFIGS|_GROUPS|DELETE_TOPICS).*", "");
        replace("Versions.java", "LIST_OFFSETS, 5", "LIST_OFFSETS, 1");
        var help = root.resolve("labs/tools/lab-testkit/src/main/resources/brokerfromscratch/testkit/shell/help-own-broker.txt");
        var examples = Files.readAllLines(help).stream().filter(line -> line.endsWith(";") && !line.startsWith("//")).toList();

        assertThat(jshell(0, "38", String.join("\n", examples) + """

            produce("t", "k", "before")
            kill(leader())
            produce("t", "k", "after")
            consume("t")
            """)).containsSubsequence("CreateTopics v4", "c7 = -18", "anna gets jobs-0, jobs-1", "anna reads", "k = before",
                "k = after").doesNotContain("stopped waiting");
    }

    @Test
    @DisplayName("JShell confirms no ignored setting, names the lab that adds a feature, and notices an edit")
    void tooEarly() throws IOException {
        Folders.fill(sources, OURS.programAfter(34, 3));

        assertThat(jshell(1, "34", """
            topic("t", 2, "max.message.bytes=100", "replication.factor=1")
            consume("__consumer_offsets")
            group("g")
            member("sam", "g", "t", "group.instance.id=s")
            var anna = member("anna", "g", "t")
            var ben = member("ben", "g", "t")
            ben.crash()
            Files.writeString(Path.of("%s", "ownbroker", "Added.java"), "class Added {}")
            cluster(1, "num.partitions=3")
            """.formatted(sources))).containsSubsequence("t has 2 partitions, replication.factor=1", "ignores max.message.bytes",
                "no internal topics", "optional in lab 35", "a static member needs", "until lab 35, a group has room for one",
                "crashed; until lab 35", "sources have changed", "with the old code", "ignores it").containsOnlyOnce("old code")
            .doesNotContain("stopped waiting");
    }

    @Test
    @DisplayName("JShell doesn't blame three nodes of lab 36 for not copying a topic")
    void noReplicationYet() throws IOException {
        assertThat(jshell(1, "36 --finished --brokers 3", "topic(\"t\")\n")).contains("different topics: until lab 37");
    }

    @Test
    @DisplayName("lab run fills an open task with our answer, in a copy, and names it")
    void openTask() throws IOException {
        fillWithAnswerToFindEntries(stub -> stub);

        start("run 33 --port 0", LISTENS, "Our answers stand in", "findEntries");

        assertThat(sources.resolve("ownbroker/Journal.java")).content(UTF_8).contains("Your turn: findEntries");
    }

    private void fillWithAnswerToFindEntries(UnaryOperator<List<String>> fromStub) throws IOException {
        Folders.fill(sources, OURS.withBodies(task -> task.name().equals("intact-entries") ? fromStub.apply(task.task().stub())
            : task.task().body()).programAfter(33, 2));
    }

    @Test
    @DisplayName("lab run and JShell keep an answer that is begun, and name it in one line, with the way to run our broker")
    void begunTask() throws IOException {
        fillWithAnswerToFindEntries(stub -> Stream.concat(Stream.of("var position = 0L;"), stub.stream()).toList());

        assertThat(lab(1, "run 33 --port 0")).contains("stopped at findEntries", "lab run 33 --finished")
            .doesNotContain("at ownbroker.");
        assertThat(jshell(1, "33", "topic(\"t\")\n")).contains("stopped at findEntries", "lab jshell 33 --finished")
            .doesNotContain("at ownbroker.", "cluster(1)");
    }

    @Test
    @DisplayName("a bare lab check without a terminal gives a program the results that release 10 gave it")
    void bareCheck() throws IOException {
        var home = root.resolve("labs/31-38-own-broker");
        Folders.copy(Checkout.root().resolve("labs/31-38-own-broker/src/test"), home.resolve("src/test"));
        Folders.fill(sources, OURS.programAfter(32, 3));
        var project = Course.of(new Repository(root)).ownBroker();
        project.save(project.record().at(new Stop(32, 3), project.ours().changes().latest()).withPace(Pace.TASKS));

        lab(0, "check");

        var results = new ObjectMapper().readTree(home.resolve("target/lab/results.json").toFile());
        assertHasAll(results, new ObjectMapper().readTree(getClass().getResourceAsStream("/results-of-release-10.json")));
    }

    private static void assertHasAll(JsonNode results, JsonNode sample) {
        sample.fieldNames().forEachRemaining(key -> {
            if (sample.get(key).isObject()) {
                assertHasAll(results.path(key), sample.get(key));
            } else {
                assertThat(results.path(key)).as(key).hasToString(sample.get(key).toString());
            }
        });
    }

    private void replace(String name, String regex, String replacement) throws IOException {
        var file = sources.resolve("ownbroker").resolve(name);
        assertThat(Files.readString(file)).containsPattern(regex);
        Files.writeString(file, Files.readString(file).replaceAll(regex, replacement));
    }

    private String jshell(int exitCode, String lab, String typed) throws IOException {
        Files.writeString(root.resolve("typed.jsh"), typed);
        return lab(exitCode, "jshell " + lab + " --script typed.jsh");
    }

    /** Starts a command that keeps running, and waits until it has printed these texts, in any order. */
    private void start(String arguments, String... texts) throws IOException {
        running = command(arguments).start();
        var printed = "";
        while (!Stream.of(texts).allMatch(printed::contains)) {
            var line = running.inputReader().readLine();
            assertThat(line).as("the line after:%n%s", printed).isNotNull();
            printed += line + "\n";
        }
    }

    private String lab(int exitCode, String arguments) throws IOException {
        var ended = Processes.run(command(arguments));
        assertThat(ended.exitCode()).as(ended.output()).isEqualTo(exitCode);
        return ended.output();
    }

    private ProcessBuilder command(String arguments) {
        var words = ChildProcess.lab(new Repository(root), List.of(), List.of(arguments.split(" ")));
        return new ProcessBuilder(words).directory(root.toFile()).redirectErrorStream(true);
    }
}
