package brokerfromscratch.book;

import static org.assertj.core.api.Assertions.assertThat;

import brokerfromscratch.browser.Browser;
import brokerfromscratch.playground.Challenges;
import brokerfromscratch.playground.Playground;
import brokerfromscratch.playground.game.Challenge;
import brokerfromscratch.playground.groups.GroupChallenges;
import brokerfromscratch.playground.replication.ClusterChallenges;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * An answer has all pictures and sentences, and a hash of the time and the bytes of every frame and every write to a disk.
 *
 * <p>If only this test fails, look for code that depends on the order of a {@code HashMap} or a {@code Set.of}, which differs in
 * TeaVM. {@code -Dseed=N} repeats one game, and {@code "-Dplayground.readable=true"} keeps the names of methods in the script.
 */
@Tag("long")
@EnabledIf(value = "brokerfromscratch.browser.Browser#isInstalled",
    disabledReason = "the compiled brokers are tested only if chromium and chromedriver are on the PATH")
@DisplayName("The compiled brokers, in a browser and from a folder, give the same answer as on the JVM")
class SameHistoryTest {
    private static final Path BOOK = Path.of(System.getProperty("book.root"), "book");
    private static final int RANDOM_GAMES = Integer.getInteger("seeds", 6);
    private static final int RANDOM_MOVES = 25;

    @TempDir
    private static Path folder;

    private static Browser browser;

    @BeforeAll
    static void open() throws IOException {
        assertThat(ClassLoader.getSystemResource("brokers.js")).as("the compiled brokers; add -Pplayground").isNotNull();
        browser = Browser.phone(folder.resolve("profile"));
        var engine = BOOK.resolve("target/site/theme/engine.js").toUri();
        browser.open(Files.writeString(folder.resolve("page.html"), "<script src=\"" + engine + "\"></script>"), "script");
    }

    @AfterAll
    static void close() {
        if (browser != null) {
            browser.close();
        }
    }

    static Stream<String> solutions() {
        return Challenges.ALL.stream().map(Challenge::solutionRequest);
    }

    static LongStream seeds() {
        var seed = Long.getLong("seed");
        return seed == null ? LongStream.rangeClosed(1, RANDOM_GAMES) : LongStream.of(seed);
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("solutions")
    @DisplayName("for each solution")
    void solution(String request) {
        assertSameAnswer("film&" + request);
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    @Tag("release")
    @DisplayName("for random moves")
    void randomMoves(long seed) {
        assertSameAnswer(ClusterChallenges.randomRequest("free", seed, RANDOM_MOVES));
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    @Tag("release")
    @DisplayName("for random moves of a consumer group, in each protocol")
    void randomGroup(long seed) {
        var request = GroupChallenges.randomRequest(Challenges.named("free-group").orElseThrow(), seed, RANDOM_MOVES);
        Stream.of("eager", "cooperative", "consumer").forEach(protocol -> assertSameAnswer(request + "&protocol=" + protocol));
    }

    @Test
    @DisplayName("if the moves come one by one")
    void oneByOne() {
        var request = "challenge=free&seed=5&acks=1&moves=send";
        for (var move : "step,drop-1-2,step,pause-1,send,wait,power-2,resume-1,start-2,wait".split(",")) {
            request += "," + move;
            assertSameAnswer(request);
        }
    }

    private static void assertSameAnswer(String request) {
        var onTheJvm = new Playground().answer(request);

        assertThat(onTheJvm).contains("\"hash\":");
        assertThat(browser.run("return playgroundEngine(arguments[0])", request)).as(request).isEqualTo(onTheJvm);
    }
}
