package brokerfromscratch.playground.replication;

import static brokerfromscratch.playground.replication.PlaygroundTest.scene;
import static org.assertj.core.api.Assertions.assertThat;

import brokerfromscratch.playground.Challenges;
import brokerfromscratch.playground.game.Address;
import brokerfromscratch.playground.game.Board.Offer;
import brokerfromscratch.playground.game.Board.Thing;
import brokerfromscratch.playground.game.Game;
import brokerfromscratch.playground.game.Game.Step;
import brokerfromscratch.playground.replication.ClusterSetup.Option;
import brokerfromscratch.recording.Logs.Entry;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** {@code -Dgames=N} plays more games, and {@code -Dseed=N} only one. A failure prints the address of its game. */
@DisplayName("With random moves")
@Tag("release")
class RandomMovesTest {
    private static final String UNBREAKABLE = "unbreakable";
    private static final String REPAIR_ALL = ",start-1,start-2,start-3,resume-1,resume-2,resume-3,"
        + "heal-1-2,heal-1-3,heal-2-3,heal-p-1,heal-p-2,heal-p-3,wait,wait";

    static LongStream seeds(int usual) {
        return Long.getLong("seed") != null ? LongStream.of(Long.getLong("seed"))
            : LongStream.rangeClosed(1, Integer.getInteger("games", usual));
    }

    static String settings(long seed) {
        var random = new Random(seed * 1_000_003);
        return Stream.of(Option.values())
            .map(option -> "&" + option.key + "=" + option.choices.get(random.nextInt(option.choices.size())))
            .collect(Collectors.joining());
    }

    private static Game played(String challenge, long seed, String settings) {
        return PlaygroundTest.played(ClusterChallenges.randomRequest(challenge, seed, 25) + REPAIR_ALL + settings);
    }

    private static boolean hasLost(Game game) {
        return game.history().stream().anyMatch(step -> step.scene().isBroken());
    }

    @Test
    @DisplayName("the last challenge loses no record here, and after the repairs the consumer has read each record once")
    void unbreakable() {
        seeds(40).mapToObj(seed -> played(UNBREAKABLE, seed, "")).forEach(game -> {
            var sent = IntStream.range(0, scene(game).writes().records()).mapToObj(Readings::letter).toList();
            assertThat(hasLost(game)).as(game.address().toString()).isFalse();
            assertThat(scene(game).reads().seen()).as(game.address().toString()).extracting(Entry::value).isEqualTo(sent);
        });
    }

    @Test
    @DisplayName("the same games do lose a record with acks=1, so they are hard enough")
    void breakable() {
        assertThat(LongStream.rangeClosed(1, 40).anyMatch(seed -> hasLost(played(UNBREAKABLE, seed, "&acks=1")))).isTrue();
    }

    @Test
    @DisplayName("each possible move is in the menu of a part that both pictures have")
    void menus() {
        var address = Address.parse(ClusterChallenges.randomRequest("free", 1, 40), Challenges::named);
        var game = new Game(address.with(List.of()), false);
        for (var move : address.moves()) {
            game.play(move);
            var things = game.board().controls().things();
            var keys = things.stream().map(thing -> "data-key='" + thing.key() + "'").toList();

            assertThat(things).flatExtracting(Thing::offers).extracting(Offer::move)
                .containsAll(Move.ALL.stream().map(Move::toString).filter(game::isPossible).toList());
            assertThat(scene(game).svg(scene(game))).contains(keys);
            assertThat(scene(game).wideSvg(scene(game))).contains(keys);
        }
    }

    @Test
    @DisplayName("and random settings, each step can be drawn")
    void anySettings() {
        seeds(12).forEach(seed -> {
            var game = played("free", seed, settings(seed));
            var scenes = game.history().stream().map(Step::scene).toList();

            IntStream.range(1, scenes.size()).forEach(step ->
                assertThat(scenes.get(step).svg(scenes.get(step - 1))).as(game.address().toString()).endsWith("</svg>"));
        });
    }
}
