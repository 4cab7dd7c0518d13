package brokerfromscratch.playground.game;

import static org.assertj.core.api.Assertions.assertThat;

import brokerfromscratch.playground.Challenges;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("A game that can no longer be won")
@Tag("long")
class DeadEndTest {
    private static Game played(String challenge, String moves) {
        return new Game(Address.parse("challenge=" + challenge + "&moves=" + moves + ",wait", Challenges::named), false);
    }

    private static boolean isDeadEnd(Game game) {
        return game.verdict().filter(verdict -> verdict.title().contains("no longer be won")).isPresent();
    }

    @ParameterizedTest(name = "{0}: {1}")
    @CsvSource(delimiter = '|', textBlock = """
        one-kill    | kill-2,wait,start-2       | your one kill
        acks-all    | send,wait,power-1         | your one power cut
        unbreakable | power-3,start-3           | your one power cut
        skipped     | add-partition,wait,send-d | has a committed offset now
        wrong-order | add-partition             | No record is left waiting
        """)
    @DisplayName("says so and why, and the solution's moves do not win it any more")
    void saysSo(String challenge, String moves, String reason) {
        var game = played(challenge, moves);

        assertThat(isDeadEnd(game)).isTrue();
        assertThat(game.verdict().orElseThrow().text()).contains(reason);
        Address.moves(game.challenge(), game.challenge().solution()).forEach(game::play);
        assertThat(game.isWon()).isFalse();
    }

    @Test
    @DisplayName("is also one that needs a record when none is left")
    void noRecordsLeft() {
        assertThat(isDeadEnd(played("twice", "send,".repeat(26)))).isTrue();
        assertThat(isDeadEnd(played("processed-twice", "burst-a,burst-b,burst-c,burst-d,".repeat(3)))).isTrue();
    }

    @ParameterizedTest(name = "{0}: {1}")
    @CsvSource(delimiter = '|', textBlock = """
        one-kill    | kill-2                                    | send
        acks-all    | kill-2,wait,send,wait,power-1             | start-1
        unbreakable | send,wait,kill-1,kill-2,power-3           | start-1,start-2,wait,start-3
        skipped     | send-a,wait,add-partition                 | stop-1,send-d,start-1
        wrong-order | stop-1,stop-2,burst-a,add-partition       | slow-1,send-a,start-1,start-2
        """)
    @DisplayName("is not one in which the last kill, power cut or partition can still have its effect")
    void stillOpen(String challenge, String moves, String winning) {
        var game = played(challenge, moves);

        assertThat(isDeadEnd(game)).isFalse();
        Address.moves(game.challenge(), winning + ",wait").forEach(game::play);
        assertThat(game.isWon()).isTrue();
    }
}
