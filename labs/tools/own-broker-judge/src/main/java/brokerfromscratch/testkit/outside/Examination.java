package brokerfromscratch.testkit.outside;

import brokerfromscratch.recording.MovingPicture;
import brokerfromscratch.testkit.Patience;
import brokerfromscratch.testkit.outside.ScheduleRun.Result;
import brokerfromscratch.testkit.outside.ScheduleRun.Verdict;
import brokerfromscratch.testkit.story.Shrinker;
import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import java.util.stream.LongStream;
import org.apache.kafka.common.utils.Utils;

/**
 * The examination at the end of lab 38, in the manner of Jepsen: it plays random schedules of {@link Move}s, each in a
 * {@link ScheduleRun}, and shortens the first one that fails. A seed decides the moves, but not the timing of real processes.
 *
 * <p>It leaves in its folder what it has printed ({@code result.txt}), a picture of the last schedule if all pass
 * ({@code recording.svg}), and the nodes of the one that fails (below {@code nodes}).
 */
final class Examination {
    static final int PASSED = 0;
    static final int FAILED = 1;
    static final int WRONG_USE = 2;
    static final int NOT_JUDGED = 3;
    static final int SCHEDULES = 5;
    private static final int TRIES_OF_A_GIVEN_SCHEDULE = 3;
    private static final int TRIES_TO_SHORTEN = 8;
    private static final int LAST_MOVES = 4;
    private static final int WIDTH = 110;

    private final BiFunction<List<Move>, Path, Result> trial;
    private final BooleanSupplier isBusy;
    private final PrintStream out;
    private final String command;
    private final Path folder;
    private final StringBuilder printed = new StringBuilder();
    private final Set<List<Move>> tried = new HashSet<>();
    private final List<Result> results = new ArrayList<>();
    private boolean hasToldOfPauses;
    private boolean needsDirectConnections;
    private Result shortest;                        // null unless a schedule has failed

    /**
     * @param trial   plays a schedule, with the nodes in a folder
     * @param command what the learner types for an examination of this program
     */
    Examination(BiFunction<List<Move>, Path, Result> trial, BooleanSupplier isBusy, PrintStream out, String command,
            Path folder) {
        this.trial = trial;
        this.isBusy = isBusy;
        this.out = out;
        this.command = command;
        this.folder = folder;
    }

    /**
     * The properties {@code seed} and {@code exam.schedule} choose what is played, and {@code exam.folder} where. The command
     * that starts a node, and the one that the learner has typed, are in the environment, because Windows would change the quotes
     * in an argument.
     */
    public static void main(String[] arguments) {
        if (!System.getenv().getOrDefault("OWN_COMMAND", "").isEmpty()) {
            System.setProperty(JudgedNode.COMMAND, System.getenv("OWN_COMMAND"));
        }
        var examination = new Examination(ScheduleRun::of, Examination::isBusy, System.out, System.getenv("OWN_TYPED"),
            Path.of(System.getProperty("exam.folder")));
        var schedule = System.getProperty("exam.schedule");
        System.exit(schedule != null ? examination.repeat(schedule)
            : examination.random(Long.getLong("seed", ThreadLocalRandom.current().nextLong(1, 1_000_000))));
    }

    /** Plays the schedules of this seed and of the next ones. Returns the exit code. */
    int random(long seed) {
        say("The exam: %d random schedules of %s, from seed %d on. It takes several minutes.", SCHEDULES,
            count(Move.schedule(seed)), seed);
        for (var each : LongStream.range(0, SCHEDULES).map(i -> seed + i).toArray()) {
            var result = play("seed " + each, Move.schedule(each));
            if (result.verdict() != Verdict.PASSED) {
                return saved(conclude(result, "--seed " + each));
            }
        }
        say("%nPassed. Nothing was lost, doubled or reordered, nothing that was read has vanished, and each commit was kept.");
        tellOfCuts();
        return saved(PASSED);
    }

    /** Plays one schedule several times, because its timing differs. Returns the exit code. */
    int repeat(String typed) {
        List<Move> schedule;
        try {
            schedule = Move.parse(typed);
        } catch (IllegalArgumentException e) {
            say("lab: %s", e.getMessage());
            return WRONG_USE;
        }
        for (int i = 1; i <= TRIES_OF_A_GIVEN_SCHEDULE; i++) {
            var result = play("try " + i + " of " + TRIES_OF_A_GIVEN_SCHEDULE, schedule);
            if (result.verdict() != Verdict.PASSED) {
                return saved(conclude(result, null));
            }
        }
        say("%nThis schedule passes now. The whole exam: %s", command);
        tellOfCuts();
        return saved(PASSED);
    }

    private void tellOfCuts() {
        if (needsDirectConnections) {
            wrapped("But cuts and delays are not judged, because your nodes served no client with links between them. A link "
                + "carries only TCP, closes both directions together, and gives each node its own controller.quorum.voters.");
        } else if (results.stream().anyMatch(Result::isBypassed)) {
            wrapped("But cuts and delays are not judged, because your nodes bypass the links: one that was cut off has "
                + "acknowledged a write, and the others have got it. Connect only to the addresses in controller.quorum.voters.");
        }
    }

    /**
     * Plays a schedule, and repeats it once if it gets stuck. If the first schedule gets stuck twice before any move, the nodes
     * may not work behind our links, so it is played without them.
     */
    private Result play(String name, List<Move> all) {
        var schedule = needsDirectConnections ? withoutLinks(all) : all;
        var result = timed(name, schedule);
        if (result.verdict() == Verdict.STUCK) {
            say("    %s. That can be the computer's fault, so the schedule is played again.", result.details().get(0));
            result = timed(name, schedule);
        }
        if (result.verdict() == Verdict.STUCK && result.moves().isEmpty() && schedule.stream().anyMatch(Move::needsLinks)
                && results.size() == 2 && !isBusy.getAsBoolean()) {
            say("    Your nodes may need direct connections, so it is played without links, cuts and delays.");
            needsDirectConnections = true;
            return play(name, schedule);
        }
        if (!result.couldPause() && !hasToldOfPauses) {
            hasToldOfPauses = true;
            say("    This program cannot be paused here, so it is killed instead. The project's REFERENCE.md says why.");
        }
        return result;
    }

    private static List<Move> withoutLinks(List<Move> schedule) {
        return schedule.stream().filter(move -> !move.needsLinks()).toList();
    }

    private Result timed(String name, List<Move> schedule) {
        print("  %-12s ".formatted(name));
        var began = System.nanoTime();
        var result = trial.apply(schedule, folder.resolve("nodes").resolve("try-" + (results.size() + 1)));
        results.add(result);
        say("%s (%d s)", switch (result.verdict()) {
            case PASSED -> "ok: " + result.details().get(0);
            case WRONG -> "FAILS after " + count(result.moves());
            case STUCK -> "is stuck after " + count(result.moves());
        }, Duration.ofNanos(System.nanoTime() - began).toSeconds());
        return result;
    }

    /** @param seedOption repeats the whole schedule; null if the learner has chosen it, and then it is not shortened */
    private int conclude(Result failure, String seedOption) {
        shortest = failure;
        if (failure.verdict() == Verdict.STUCK && isBusy.getAsBoolean()) {
            say("%nNot judged: the computer is busy, so the nodes may just be slow. Try again when it has less to do.");
            tellOfFolder();
            return NOT_JUDGED;
        }
        if (seedOption != null && failure.verdict() == Verdict.WRONG && failure.moves().size() > 1) {
            say("");
            failure.details().stream().limit(3).forEach(this::wrapped);
            tellOfFolder();
            say("Looking for a shorter schedule, with at most %d tries. If you stop this: %s %s", TRIES_TO_SHORTEN, command,
                seedOption);
            shorten();
        }
        say("%n%s", shortest == failure ? "The schedule that fails:" : "The shortest schedule that was found:");
        shortest.story().forEach(line -> say("  %s", line));
        say("");
        shortest.details().forEach(this::wrapped);
        say("");
        tellOfFolder();
        say("To repeat it:  %s%s", command, shortest.moves().isEmpty() ? "" : " --schedule " + Move.typed(shortest.moves()));
        return FAILED;
    }

    private void tellOfFolder() {
        var here = Path.of("").toAbsolutePath();
        say("Each node's output.txt, settings and data stay here until the next exam:%n  %s",
            shortest.folder().startsWith(here) ? here.relativize(shortest.folder()) : shortest.folder());
    }

    /** Writes the files, deletes the nodes of all other tries, and returns the exit code. */
    private int saved(int exitCode) {
        try {
            Files.writeString(folder.resolve("result.txt"), printed);
            if (exitCode == PASSED && results.stream().noneMatch(Result::isBypassed)) {
                Files.writeString(folder.resolve("recording.svg"),
                    MovingPicture.of("The last schedule played", results.get(results.size() - 1).outages().run()));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        for (var result : results.stream().filter(each -> each != shortest).toList()) {
            try {
                Utils.delete(result.folder().toFile());
            } catch (IOException stillOpen) {
                // the next examination deletes it
            }
        }
        return exitCode;
    }

    /**
     * Shortens the failing schedule. Each try is slow, and the cause is usually near the end, so it tries the last moves first.
     */
    private void shorten() {
        var all = shortest.moves();
        var length = 2;
        while (length < all.size() && !stillFails(all.subList(all.size() - length, all.size()))) {
            length += length < LAST_MOVES ? 1 : LAST_MOVES;
        }
        new Shrinker<Move>(this::stillFails).shrink(shortest.moves());
    }

    private boolean stillFails(List<Move> moves) {
        if (moves.isEmpty() || tried.size() == TRIES_TO_SHORTEN || !tried.add(moves)) {
            return false;
        }
        var result = timed(count(moves), moves);
        var fails = result.verdict() == Verdict.WRONG;
        if (fails && result.moves().size() < shortest.moves().size()) {
            shortest = result;
        }
        return fails;
    }

    /** Returns true if other programs keep the computer busy, because {@link Patience} then extends a wait. No node may run. */
    static boolean isBusy() {
        var began = System.nanoTime();
        Patience.atMost(Duration.ofSeconds(3), () -> false);
        return System.nanoTime() - began > Duration.ofMillis(4_500).toNanos();
    }

    private static String count(List<Move> moves) {
        return moves.size() == 1 ? "1 move" : moves.size() + " moves";
    }

    private void wrapped(String line) {
        var end = line.length() > WIDTH ? line.lastIndexOf(' ', WIDTH) : -1;
        var breaks = end > WIDTH / 2;
        say("%s", breaks ? line.substring(0, end) : line);
        if (breaks) {
            wrapped(" " + line.substring(end));
        }
    }

    private void say(String format, Object... values) {
        print(format.formatted(values) + System.lineSeparator());
    }

    private void print(String text) {
        printed.append(text);
        out.print(text);
        out.flush();
    }
}
