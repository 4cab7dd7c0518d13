package brokerfromscratch.playground.replication;

import static org.assertj.core.api.Assertions.assertThat;

import brokerfromscratch.playground.Challenges;
import brokerfromscratch.playground.game.Address;
import brokerfromscratch.playground.game.Answer;
import brokerfromscratch.playground.game.Game;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("A verdict")
@Tag("long")
class VerdictTest {
    private static final String ALL_CRASH = "send,wait,kill-1,kill-2,power-3,start-1,start-2,wait,start-3,wait";

    private static Game played(String challenge, String moves) {
        return PlaygroundTest.played("challenge=" + challenge + "&moves=" + moves);
    }

    @ParameterizedTest(name = "{0}: {1}")
    @CsvSource(delimiter = '|', textBlock = """
        acks-all       | send,wait,kill-2,wait,power-1,start-1,wait  | true  | brokers 1 and 2 had it
        acks-all&min=2 | send,wait,kill-2,wait,power-1,start-1,wait  | false | Broker 2 still has `a`
        acks-all&min=2 | kill-2,wait,send,wait                       | false | the leader rejected `a`
        acks-all       | kill-2,wait,send,wait,power-1,wait          | false | start brokers 1 and 2
        acks-1         | send,step,kill-1,wait                       | false | already on its way
        acks-1         | send,step,drop-1-2,drop-1-3,kill-1,wait     | true  | only broker 1 had it
        acks-1         | send,wait,kill-1,wait                       | false | copy within milliseconds
        twice          | lose-record,send,wait                       | false | never got that attempt
        one-kill       | kill-2,wait                                 | false | send one now
        two-leaders    | isolate-1,send,wait,cut-p-1,send,wait       | false | it has acknowledged nothing
        blackout       | send,wait,power-1,power-2,power-3,wait      | false | start brokers 1, 2 and 3
        """)
    @DisplayName("explains the game that was played, whether it wins or nearly does")
    void explains(String challenge, String moves, boolean wins, String words) {
        var game = played(challenge, moves);

        assertThat(game.wonAt() >= 0).isEqualTo(wins);
        assertThat(game.verdict().orElseThrow().text()).contains(words);
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource({"unbreakable, true", "blackout, false", "free, false"})
    @DisplayName("says if Kafka's election would have lost a record that ours has kept, which wins the last challenge")
    void kafka(String challenge, boolean wins) {
        var game = played(challenge, ALL_CRASH);

        assertThat(PlaygroundTest.scene(game).holders("a")).containsExactly(1, 2, 3);
        assertThat(game.wonAt() >= 0).isEqualTo(wins);
        assertThat(game.verdict().orElseThrow().inKafka()).contains("broker 3, which came back without `a`");
    }

    @Test
    @DisplayName("names the moment of the win once the reader has made another move")
    void earlierWin() {
        assertThat(new Answer(played("one-kill", "kill-2,send,wait")).json(false)).doesNotContain("At 30 s: ");
        assertThat(new Answer(played("one-kill", "kill-2,send,wait,start-2,wait")).json(false)).contains("At 30 s: ");
    }

    @Test
    @DisplayName("gives no rule of ours if the brokers have the reader's classes, and neither does a sentence")
    void mine() {
        var game = new Game(Address.parse("challenge=acks-1&moves=isolate-1,send,wait", Challenges::named), true);

        assertThat(game.verdict().orElseThrow().text()).contains("only broker 1 had it", "Your classes").doesNotContain("acks");
        assertThat(PlaygroundTest.sentences(game)).noneMatch(sentence -> sentence.contains("because"));
    }
}
