package minibroker.simulator;

import java.util.ArrayList;
import java.util.List;
import java.util.ServiceLoader;
import java.util.SplittableRandom;

/**
 * Runs one scenario with many seeds. The seed determines every decision of a scenario, so a run that fails can be repeated
 * exactly and examined.
 *
 * <pre>
 *   mvn test …                     seeds 1, 2, 3 …, as many as the test asks for
 *   mvn test … -Dseeds=10000       this many seeds
 *   mvn verify -Plong              a tenth of them, because that build sets seeds.few
 *   … -Dseed.first=50001           starts with this seed, to try runs that are new
 *   mvn test … -Dseed=4711         only this seed, and prints what happened
 * </pre>
 *
 * <p>This class is only for tests. It is part of the simulator because the tests of every layer use both.
 */
public final class SeededRuns {
    /** The code of one run. The run fails if it throws an exception. */
    @FunctionalInterface
    public interface Scenario {
        void run(Run run) throws Exception;
    }

    /** One run with its seed, and the log of what happened. */
    public static final class Run {
        private final long seed;
        private final boolean replayed;
        private final SplittableRandom random;
        private final List<String> lines = new ArrayList<>();
        private final List<Trace> traces = new ArrayList<>();

        private Run(long seed, boolean replayed) {
            this.seed = seed;
            this.replayed = replayed;
            this.random = new SplittableRandom(seed);
        }

        public long seed() {
            return seed;
        }

        /** Returns the random source for all decisions of the scenario itself. */
        public SplittableRandom random() {
            return random;
        }

        /** Returns a simulation with the same seed. Its trace is printed after the lines of this run. */
        public Simulation simulation() {
            var simulation = new Simulation(seed).tracing(replayed);
            traces.add(simulation.trace());
            return simulation;
        }

        /** Adds a line to the log of this run. */
        public void say(String format, Object... values) {
            var text = format.formatted(values);
            lines.add("%4d  %s".formatted(lines.size() + 1, text));
            if (replayed) {
                traces.forEach(trace -> trace.note("story", text));
            }
        }

        private String story() {
            var all = new ArrayList<>(lines.subList(replayed ? 0 : Math.max(0, lines.size() - LINES_SHOWN), lines.size()));
            traces.forEach(trace -> all.addAll(trace.lines()));
            return String.join("\n", all);
        }
    }

    /** Number of lines printed for a failed run; the replay prints all of them. */
    private static final int LINES_SHOWN = 15;

    private final String module;
    private final Class<?> test;

    private SeededRuns(String module, Class<?> test) {
        this.module = module;
        this.test = test;
    }

    /**
     * Creates the runs of a test. A failure message contains the command that repeats the run.
     *
     * @param module the Maven module, as for the option {@code -pl}, for example {@code solutions/02-segments}
     */
    public static SeededRuns of(String module, Class<?> test) {
        return new SeededRuns(module, test);
    }

    /**
     * Runs the scenario with the seeds that the command line asks for, or by default with the seeds from 1 to
     * {@code defaultSeeds}.
     */
    public void check(int defaultSeeds, Scenario scenario) {
        var onlySeed = Long.getLong("seed");
        if (onlySeed != null) {
            var run = new Run(onlySeed, true);
            perform(run, scenario);
            System.out.println("seed " + onlySeed + " passes\n" + run.story());
            return;
        }
        var first = Long.getLong("seed.first", 1);
        var seeds = Integer.getInteger("seeds", Boolean.getBoolean("seeds.few") ? Math.ceilDiv(defaultSeeds, 10) : defaultSeeds);
        for (long seed = first; seed < first + seeds; seed++) {
            perform(new Run(seed, false), scenario);
        }
    }

    private void perform(Run run, Scenario scenario) {
        var cause = failureOf(run, scenario);
        if (cause != null) {
            throw new AssertionError("""
                seed %d fails: %s
                %s%s
                replay: %s""".formatted(run.seed, cause, run.story(), page(run, scenario), command(run)), cause);
        }
    }

    private static Throwable failureOf(Run run, Scenario scenario) {
        try {
            scenario.run(run);
            return null;
        } catch (Exception | AssertionError e) {
            return e;
        }
    }

    /** Repeats a run of one simulation with its trace, and shows it as a page if there is a class that can do that. */
    private String page(Run failed, Scenario scenario) {
        var pages = ServiceLoader.load(RunPages.class).findFirst();
        if (pages.isEmpty() || failed.traces.size() != 1) {
            return "";
        }
        var again = new Run(failed.seed, true);
        var cause = failureOf(again, scenario);
        return cause == null ? "" : "\npage: "
                + pages.get().write(again.seed, test, again.traces.get(0), cause, command(again));
    }

    private String command(Run run) {
        return "mvn verify -pl %s -am -Dtest=%s -Dseed=%d"
                .formatted(module, test.getSimpleName(), run.seed);
    }
}
