package brokerfromscratch.playground.replication;

import static org.assertj.core.api.Assertions.assertThat;

import brokerfromscratch.playground.Challenges;
import brokerfromscratch.playground.Playground;
import brokerfromscratch.playground.game.Address;
import brokerfromscratch.playground.game.Answer;
import brokerfromscratch.playground.game.Challenge;
import brokerfromscratch.playground.game.Game;
import brokerfromscratch.playground.game.Game.Step;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("The playground")
class PlaygroundTest {
    private static final String FREE = "challenge=free&moves=";

    static Game played(String request) {
        return new Game(Address.parse(request, Challenges::named), false);
    }

    static ClusterScene scene(Game game) {
        return (ClusterScene) game.now().scene();
    }

    private static ClusterScene after(String request) {
        return scene(played(request));
    }

    static List<String> sentences(Game game) {
        return game.history().stream().map(Step::sentence).toList();
    }

    static Stream<String> winnable() {
        return ClusterChallenges.ALL.stream().filter(Challenge::hasGoal).map(Challenge::name);
    }

    @ParameterizedTest(name = "{0}")
    @Tag("long")
    @MethodSource("winnable")
    @DisplayName("is won by each solution, with several seeds, and not by the same moves after the one setting has changed")
    void solutions(String name) {
        var challenge = Challenges.named(name).orElseThrow();
        var change = challenge.change().orElseThrow();
        for (int seed = 1; seed <= 3; seed++) {
            var solution = challenge.solutionRequest() + "&seed=" + seed;
            var won = played(solution);
            var changed = played(solution + "&" + change.key() + "=" + change.value());

            assertThat(won.wonAt()).as("seed %d: %s", seed, sentences(won)).isPositive();
            assertThat(changed.wonAt()).as("seed %d: %s", seed, sentences(changed)).isNegative();
            assertThat(new Answer(changed).json(false)).contains("these moves miss the goal");
        }
    }

    @Test
    @Tag("long")
    @DisplayName("gives the same answer to a game that grew move by move as to its address")
    void oneAnswer() {
        var kept = new Playground();
        var answer = kept.answer(FREE);
        var request = ClusterChallenges.randomRequest("free", 5, 12) + ",next,wait,step";
        for (var move : Address.parse(request, Challenges::named).moves()) {
            answer = kept.answer(field(answer, "address") + "," + move);
        }

        assertThat(new Playground().answer(field(answer, "address"))).isEqualTo(answer);
    }

    @Test
    @DisplayName("skips to the moment of a win, and from there to the end")
    void skip() {
        var game = played("challenge=acks-1&moves=isolate-1,send,skip");

        assertThat(game.now()).isSameAs(game.history().get(game.wonAt()));
        assertThat(game.isQuiet()).isFalse();
        game.play(Game.SKIP);
        assertThat(game.address().moves()).containsExactly("isolate-1", "send", "wait");
    }

    @Test
    @DisplayName("undoes a move together with the time after it")
    void undo() {
        var playground = new Playground();
        var before = playground.answer(FREE + "send,step2");
        var after = playground.answer(FREE + "send,step2,power-1,wait");

        assertThat(playground.answer(field(after, "undo"))).isEqualTo(before);
    }

    @Test
    @Tag("long")
    @DisplayName("leaves out moves that the challenge or the state does not allow")
    void impossibleMoves() {
        assertThat(played("challenge=one-kill&moves=start-1,power-1,kill-2,kill-3,start-2,kill-2").address().toString())
            .endsWith("moves=kill-2,start-2");
        assertThat(played("challenge=first-kill&moves=send,send,wait,send,kill-1").address().toString())
            .endsWith("moves=send,wait,kill-1");
    }

    @Test
    @Tag("long")
    @DisplayName("shows the timer that ends the wait for a paused leader, and what the leader learns when it continues")
    void pausedLeader() {
        assertThat(after(FREE + "pause-1,step").facts()).contains("The controller gives up on broker 1 in 2 s");
        assertThat(String.join(" ", sentences(played(FREE + "pause-1,wait,resume-1,wait")))).containsSubsequence(
            "`broker.session.timeout.ms`", "Broker 2 becomes the leader, because it was in sync",
            "Broker 1 learns that it no longer leads", "Broker 1 counts as in sync again");
    }

    @Test
    @DisplayName("shows no timer for a killed broker, unless a cut hides that it refuses connections")
    void killedLeader() {
        assertThat(after(FREE + "kill-1").overlay().timer()).isEmpty();
        assertThat(played(FREE + "kill-1,next").now().sentence()).contains("that broker refuses connections");
        assertThat(after(FREE + "cut-1-3,kill-1").facts()).contains("The controller gives up on broker 1 in 3 s");
        assertThat(played(FREE + "cut-1-3,kill-1,next").now().sentence()).contains("`broker.session.timeout.ms`");
    }

    @Test
    @Tag("long")
    @DisplayName("says what a cluster without a controller or a leader waits for")
    void obstacles() {
        assertThat(after(FREE + "kill-1,wait").obstacle()).isEmpty();
        assertThat(after(FREE + "kill-1,kill-2,wait").facts()).contains("An election needs two brokers that can talk");
        assertThat(after(FREE + "kill-2,wait,kill-1,start-2,wait&replicas=2&min=1").facts())
            .contains("The controller waits for broker 1");
    }

    @ParameterizedTest(name = "{0}")
    @Tag("long")
    @ValueSource(strings = {"record", "copy", "response"})
    @DisplayName("loses one message, and an idempotent producer's record is stored once nevertheless")
    void oneLoss(String message) {
        var game = played(FREE + "lose-" + message + ",send,wait");

        assertThat(sentences(game)).filteredOn(sentence -> sentence.contains("The network loses")).hasSize(1);
        assertThat(scene(game).facts()).contains("Acknowledged: a", "The consumer has read a", "Broker 3, follower, has a");
    }

    @Test
    @DisplayName("calls a record lost that only a killed leader has, or that was only in the memory of its machine")
    void lostRecords() {
        assertThat(after("challenge=free&acks=1&moves=isolate-1,send,step3,kill-1,wait").lost()).containsExactly("a");
        assertThat(after("challenge=free&replicas=1&moves=send,wait,kill-1,start-1,wait").lost()).isEmpty();
        assertThat(after("challenge=free&replicas=1&moves=send,wait,kill-1,power-1,start-1,wait").lost())
            .containsExactly("a");
    }

    @Test
    @Tag("long")
    @DisplayName("ends a game at its limits, and says so")
    void limits() {
        var manyMoves = played(FREE + "cut-p-3,heal-p-3,".repeat(101) + "wait");
        var longTime = played(FREE + "step999");

        assertThat(manyMoves.made()).hasSize(Game.MOST_MOVES);
        assertThat(new Answer(manyMoves).json(false)).contains("A game ends after 200 moves");
        assertThat(longTime.now().atMs()).isBetween(Game.LONGEST_MS, Game.LONGEST_MS + 2_000);
        assertThat(longTime.address().toString()).hasSizeLessThan(Address.MOST_LETTERS);
        assertThat(after(FREE + "send,".repeat(30) + "wait").reads().seen()).hasSize(Readings.MOST);
    }

    @ParameterizedTest(name = "{0}")
    @Tag("long")
    @ValueSource(strings = {"<b>", "challenge=<b>", "challenge=free&seed=<b>", "challenge=free&acks=<b>", FREE + "<b>",
        FREE + "step<b>", FREE + "kill-4", FREE + "step1000", "challenge=free&seed=99999999999999999999"})
    @DisplayName("answers a wrong address with an error that repeats nothing of it")
    void wrongAddress(String request) {
        assertThat(new Playground().answer(request)).startsWith("{\"error\":").doesNotContain("<b>");
    }

    private static String field(String answer, String name) {
        var start = answer.indexOf("\"" + name + "\":\"") + name.length() + 4;
        return answer.substring(start, answer.indexOf('"', start));
    }
}
