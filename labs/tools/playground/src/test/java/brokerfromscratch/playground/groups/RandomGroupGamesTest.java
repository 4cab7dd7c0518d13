package brokerfromscratch.playground.groups;

import static org.assertj.core.api.Assertions.assertThat;

import brokerfromscratch.playground.game.Game;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** {@code -Dseeds=N} plays more games, and {@code -Dseed=N} repeats one. */
@DisplayName("In a random game of a consumer group")
@Tag("release")
class RandomGroupGamesTest {
    private static final int SECONDS_AFTER_THE_END = 60;

    private final List<GroupScene> scenes = new ArrayList<>();
    private final List<GroupChallenge> open = new ArrayList<>(GroupChallenges.ALL);
    private Game game;

    static LongStream seeds() {
        var seed = Long.getLong("seed");
        return seed == null ? LongStream.rangeClosed(1, Integer.getInteger("seeds", 30)) : LongStream.of(seed);
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    @DisplayName("each sentence and each goal's verdict is true, and so is what they say about the future")
    void isTrue(long seed) {
        open.removeIf(each -> !each.rules().guide().isEmpty());
        var address = Games.address(GroupChallenges.randomRequest(open.get((int) (seed % open.size())), seed, 30));
        game = new Game(address.with(List.of()), false);
        scenes.add(Games.scene(game));
        try {
            address.moves().forEach(this::play);
            play(Game.WAIT);
            checkFuture();
        } catch (AssertionError | RuntimeException e) {
            throw new AssertionError(game.address() + "\n" + e, e);
        }
    }

    private void play(String move) {
        do {
            var known = game.history().size();
            game.play(move.equals(Game.WAIT) ? Game.STEP : move);
            scenes.add(Games.scene(game));
            if (game.history().size() > known) {
                new GroupClaims(scenes).checkNews(game.now().sentence());
            }
            open.removeIf(this::checkVerdict);
        } while (move.equals(Game.WAIT) && !game.isQuiet());
    }

    /** Returns true if the goal is reached. */
    private boolean checkVerdict(GroupChallenge challenge) {
        var finding = challenge.condition().check(Games.scene(game));
        if (finding.isReached() || Games.scene(game).isAtRest() && !finding.text().isEmpty()) {
            new GroupClaims(scenes).checkVerdict(finding.text());
        }
        return finding.isReached();
    }

    private void checkFuture() {
        var end = Games.scene(game);
        IntStream.range(0, SECONDS_AFTER_THE_END).forEach(second -> game.play(Game.STEP));
        var later = Games.scene(game);
        var news = later.events().from(end.events().size());
        if (end.isAtRest()) {
            assertThat(news.list()).as("events after the group has come to rest").isEmpty();
        } else if (new EndlessRebalanceGoal().check(end).isReached()) {
            assertThat(later.isAtRest()).as("a circle has ended").isFalse();
        } else {
            assertThat(roundsSinceLastMove(end)).as("rounds of a circle that the game has not noticed").isLessThan(3);
        }
        assertThat(scenes.stream().flatMap(each -> each.skipped().stream()).distinct()).as("never processed")
            .noneMatch(later.processed()::contains);
    }

    /**
     * A wait and a game have time limits, and a round of several slow consumers can take many minutes. So time may end before a
     * circle shows. The goal needs two equal rounds that end in a timeout, and any three rounds contain those.
     */
    private long roundsSinceLastMove(GroupScene end) {
        var moves = end.events().where(Event::isMove).size();
        return scenes.subList(0, scenes.size() - 1).stream().filter(each -> each.running().equals(end.running()))
            .filter(each -> each.events().where(Event::isMove).size() == moves).count();
    }
}
