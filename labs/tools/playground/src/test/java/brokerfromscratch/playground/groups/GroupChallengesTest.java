package brokerfromscratch.playground.groups;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

@DisplayName("On the board with a consumer group")
class GroupChallengesTest {
    @ParameterizedTest(name = "{0}")
    @MethodSource("brokerfromscratch.playground.groups.Games#solutions")
    @DisplayName("a solution wins, and with one setting changed, the same moves are told why they do not")
    void solution(String request) {
        var changed = Games.play(Games.changed(request));

        assertThat(Games.play(request).wonAt()).isPositive();
        assertThat(changed.wonAt()).isNegative();
        assertThat(changed.verdict()).isPresent();
    }

    @Tag("long")
    @ParameterizedTest(name = "{0}: {1}")
    @DisplayName("other ways win, too, and a near miss is explained")
    @CsvSource(delimiter = '|', textBlock = """
        processed-twice   | burst-c,step2,crash-2,start-2                  | true  | So it later read partition 2 from offset 0
        processed-twice   | burst-c,step3,crash-2                          | true  | so `auto.offset.reset=earliest`
        processed-twice   | send-a,wait,send-a,step2,crash-1               | true  | processed `a2` again. Committing
        processed-twice   | send-a,step,crash-1                            | false | crashed before it had processed `a1`
        processed-twice   | send-a,wait,crash-1                            | false | had both processed and committed `a1`
        processed-twice   | send-a,step2,stop-1                            | false | stopped cleanly
        processed-twice   | send-a,step2,crash-2                           | false | had not taken any record
        processed-twice   | send-a,step2,crash-1,crash-2                   | false | No consumer is running
        processed-twice   | slow-1,send-a,step,start-3                     | false | Each record was processed once
        never-processed   | burst-a,step2,crash-1                          | true  | before it had processed `a2`
        skipped           | stop-1,send-b,start-1                          | true  | Partition 1 had no committed offset
        skipped           | send-a,wait,stop-1,send-b,start-1              | false | Partition 1 had a committed offset
        skipped           | add-partition,wait,send-d                      | false | already had a position in partition 3
        quiet-restart     | crash-1,step,start-1                           | true  | Consumers 2 and 3 kept partitions 1 and 2
        quiet-restart     | stop-1,wait,start-1                            | false | was silent for 6 seconds
        keep-reading      | crash-2,start-2,step2,send-a                   | true  | waiting for another member
        keep-reading      | start-3,wait,send-a                            | false | `a1` was taken only after
        keep-reading      | start-3,send-a                                 | false | `a1` was taken before
        keep-reading      | start-3,step,send-a                            | true  | took `a1` before the rebalance was over
        keep-reading      | start-3,step2,send-a                           | true  | took `a1` before the rebalance was over
        keep-reading      | start-3,step3,send-c                           | true  | took `c1` before the rebalance was over
        keep-reading      | start-3,step2,send-b                           | false | `b1` was taken only after
        keep-reading      | stop-2,send-a                                  | true  | took `a1` before the rebalance was over
        endless-rebalance | stop-2,wait,slow-1,send-a,send-b               | true  | needs 10 seconds for `a1` and `b1`
        endless-rebalance | slow-1,burst-a                                 | false | then consumer 2 took `a1`
        wrong-order       | crash-1,send-a,add-partition,send-a            | true  | `a2` was processed before `a1`
        wrong-order       | send-a,wait,add-partition,send-a               | false | `a1` was done first
        wrong-order       | slow-1,burst-b,add-partition,send-b            | false | all processed records were in one partition
        """)
    void otherMoves(String challenge, String moves, boolean wins, String reason) {
        var game = Games.play("challenge=" + challenge + "&moves=" + moves + ",wait");

        assertThat(game.verdict().orElseThrow().text()).contains(reason);
        assertThat(game.wonAt() >= 0).isEqualTo(wins);
    }

    @Test
    @DisplayName("counts a record that a new owner takes between two rounds of a rebalance at once")
    void takenBetweenRounds() {
        var scene = Games.scene(Games.play("challenge=free-group&protocol=cooperative&moves=stop-1,start-3,step,burst-d,step"));
        assertThat(scene.state()).isEqualTo("handing over");
        assertThat(new KeepReadingGoal().check(scene).text()).contains("took `d1`, `d2` and `d3` before the rebalance was over");
    }

    @Test
    @DisplayName("two timeouts on one batch are no endless rebalance if the newer protocol finds a way out")
    void wayOut() {
        var game = Games.play("challenge=endless-rebalance&protocol=consumer&static=on"
            + "&moves=slow-1,start-3,slow-2,slow-3,burst-d,step3,burst-b,step2,wait");

        assertThat(game.wonAt()).isNegative();
        assertThat(Games.scene(game).isAtRest()).isTrue();
    }
}
