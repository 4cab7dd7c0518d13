package brokerfromscratch.testkit.outside;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import brokerfromscratch.recording.Outages;
import brokerfromscratch.testkit.outside.ScheduleRun.Result;
import brokerfromscratch.testkit.outside.ScheduleRun.Verdict;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Function;
import java.util.stream.LongStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("The examination")
class ExaminationTest {
    private static final List<Move> FATAL = List.of(Move.KILL_FOLLOWERS, Move.KILL_LEADER, Move.KILL_LEADER);

    private final ByteArrayOutputStream printed = new ByteArrayOutputStream();
    private final List<List<Move>> played = new ArrayList<>();
    private boolean isBusy;
    private boolean isBypassed;
    private boolean needsDirectConnections;

    @TempDir
    private Path folder;

    @Test
    @DisplayName("plays the same different schedules for the same seed")
    void seeded() {
        assertThat(of(moves -> Verdict.PASSED).random(7)).isEqualTo(Examination.PASSED);
        var first = List.copyOf(played);
        played.clear();

        of(moves -> Verdict.PASSED).random(7);

        assertThat(played).isEqualTo(first).hasSize(Examination.SCHEDULES).doesNotHaveDuplicates();
        assertThat(folder.resolve("recording.svg")).content(UTF_8).contains("A node starts.");
    }

    @Test
    @DisplayName("uses each move, and reads each schedule as it prints it")
    void moves() {
        var all = LongStream.range(0, 30).mapToObj(seed -> Move.schedule(seed)).flatMap(List::stream).toList();

        assertThat(all).contains(Move.values());
        assertThat(Move.parse(Move.typed(all))).isEqualTo(all);
    }

    @Test
    @DisplayName("shortens a schedule that fails, and prints the command that repeats it")
    void shortens() {
        var seed = LongStream.iterate(1, each -> each + 1)
            .filter(each -> Collections.indexOfSubList(Move.schedule(each), FATAL) == 4).findFirst().orElseThrow();

        var exitCode = of(moves -> Collections.indexOfSubList(moves, FATAL) >= 0 ? Verdict.WRONG : Verdict.PASSED).random(seed);

        assertThat(exitCode).isEqualTo(Examination.FAILED);
        assertThat(printed.toString(UTF_8).strip())
            .endsWith("lab check 38 --exam --schedule kill-followers,kill-leader,kill-leader");
    }

    @Test
    @DisplayName("does not count a wait in vain that happens once")
    void stuckOnce() {
        assertThat(of(moves -> played.size() == 1 ? Verdict.STUCK : Verdict.PASSED).random(7)).isEqualTo(Examination.PASSED);
        assertThat(played.get(1)).isEqualTo(played.get(0));
    }

    @Test
    @DisplayName("fails a broker that is stuck twice, unless the computer is busy")
    void stuckTwice() {
        assertThat(of(moves -> Verdict.STUCK).random(7)).isEqualTo(Examination.FAILED);
        isBusy = true;
        assertThat(of(moves -> Verdict.STUCK).random(7)).isEqualTo(Examination.NOT_JUDGED);
        assertThat(of(moves -> Verdict.WRONG).random(7)).isEqualTo(Examination.FAILED);
    }

    @Test
    @DisplayName("refuses an unknown move before it starts a node, and lists the known ones")
    void unknownMove() {
        assertThat(of(moves -> Verdict.PASSED).repeat("kill-leader,dance")).isEqualTo(Examination.WRONG_USE);
        assertThat(played).isEmpty();
        assertThat(printed.toString(UTF_8)).contains("'dance' is no move", "pause-all");
    }

    @Test
    @DisplayName("has a cut, a one-way cut and a delay in each schedule")
    void cuts() {
        assertThat(LongStream.range(0, 30).mapToObj(Move::schedule)).allSatisfy(moves ->
            assertThat(moves).contains(Move.CUT_LEADER, Move.DELAY_ALL).containsAnyOf(Move.MUTE_LEADER, Move.DEAFEN_LEADER));
    }

    @Test
    @DisplayName("says that the cuts are not judged if the nodes bypass the links, and only then")
    void bypassed() {
        of(moves -> Verdict.PASSED).random(7);
        assertThat(folder.resolve("result.txt")).content(UTF_8).contains("Passed.").doesNotContain("not judged");
        isBypassed = true;

        assertThat(of(moves -> Verdict.PASSED).random(7)).isEqualTo(Examination.PASSED);
        assertThat(folder.resolve("result.txt")).content(UTF_8).contains("not judged, because your nodes bypass the links");
    }

    @Test
    @DisplayName("judges only kills and pauses if the nodes do not work with links")
    void withoutLinks() {
        needsDirectConnections = true;

        assertThat(of(moves -> Verdict.PASSED).random(7)).isEqualTo(Examination.PASSED);

        assertThat(played).hasSize(2 + Examination.SCHEDULES);
        assertThat(printed.toString(UTF_8)).contains("cuts and delays are not judged");
    }

    @Test
    @DisplayName("keeps the nodes of the schedule that it shows, says where, and deletes the others")
    void keepsNodes() {
        of(moves -> played.size() == 2 ? Verdict.WRONG : Verdict.PASSED).random(7);

        assertThat(folder.resolve("nodes").toFile().list()).containsExactly("try-2");
        assertThat(printed.toString(UTF_8)).contains(Path.of("nodes", "try-2").toString());
    }

    private Examination of(Function<List<Move>, Verdict> broker) {
        return new Examination((moves, nodes) -> {
            played.add(moves);
            nodes.toFile().mkdirs();
            var outages = new Outages();
            outages.add("A node starts.", List.of(Outages.RUNS), 1);
            var cannotBegin = needsDirectConnections && moves.stream().anyMatch(Move::needsLinks);
            return new Result(cannotBegin ? Verdict.STUCK : broker.apply(moves), cannotBegin ? List.of() : moves, List.of(),
                List.of("details"), true, isBypassed, nodes, outages);
        }, () -> isBusy, new PrintStream(printed, true, UTF_8), "lab check 38 --exam", folder);
    }
}
