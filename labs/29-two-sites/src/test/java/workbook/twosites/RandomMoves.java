package workbook.twosites;

import brokerfromscratch.testkit.story.SeededStory;
import brokerfromscratch.testkit.story.SimulatedStage;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * A random run whose moves are also lines for JShell.
 *
 * @param <W>     what the moves change. It throws when it finds a broken rule
 * @param opening the lines that create the same in JShell
 */
record RandomMoves<W>(Supplier<W> start, List<String> opening, Function<Random, List<Move<W>>> moves)
        implements SeededStory<RandomMoves.Move<W>> {

    record Move<W>(Consumer<W> action, String line) {
        static <W> Move<W> of(Consumer<W> action, String format, Object... values) {
            return new Move<>(action, String.format(Locale.ROOT, format, values));
        }
    }

    @Override
    public List<Move<W>> steps(long seed) {
        var random = new Random(seed);
        random.nextInt();                                     // the first random numbers of similar seeds are similar
        return moves.apply(random);
    }

    @Override
    public void play(List<Move<W>> steps, SimulatedStage stage) {
        var world = start.get();
        steps.forEach(move -> move.action().accept(world));
    }

    @Override
    public List<String> commands(long seed, List<Move<W>> steps) {
        var lines = new ArrayList<>(opening);
        steps.forEach(move -> lines.add(move.line()));
        return lines;
    }

    @Override
    public String describe(Move<W> step) {
        return step.line();
    }
}
