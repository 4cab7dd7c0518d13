package brokerfromscratch.testkit.replication;

import static brokerfromscratch.testkit.check.Expect.expect;

import brokerfromscratch.recording.Film;
import brokerfromscratch.testkit.story.SeededStory;
import brokerfromscratch.testkit.story.SimulatedStage;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import minibroker.simulator.Simulation;

/**
 * Readings are sent with {@code acks=all} to a partition with three replicas, while brokers are killed or cut off. There is
 * always an in-sync replica that is running. So no acknowledged reading may be lost, and at the end all replicas must be in sync.
 */
public class Outages implements SeededStory<Outages.Event> {
    private static final int EVENTS = 40;
    private static final int SHORT_PAUSE_MS = 40;
    private static final int LONG_PAUSE_MS = 9_000;                    // longer than a follower may lag
    private static final int MOST_EVENTS_TO_SETTLE = 6_000;            // more than idle brokers cause in a minute

    private final Function<Simulation, ReplicatedPartition> brokers;

    /** @param broker 1, 2 or 3; ignored by SEND and WAIT */
    public record Event(What what, int broker, int pauseMs) {}

    /** What happens, and its description. */
    public enum What {
        SEND("a reading is sent"),
        KILL("broker %d is killed"),
        RESTART("broker %d is started again"),
        ELECT("broker %d is elected, if it is in sync"),
        CUT("the network of broker %d is cut"),
        REJOIN("the network of broker %d works again"),
        /** Takes the place of events without effect in the report of a failure. */
        WAIT("");

        private final String words;

        What(String words) {
            this.words = words;
        }
    }

    /** The brokers of a run, and what happens to them. */
    public static final class Run {
        private final Simulation simulation;
        private final ReplicatedPartition partition;
        private Consumer<String> camera = event -> {};
        private int sent;

        /** All brokers have started. */
        public Run(Simulation simulation, Function<Simulation, ReplicatedPartition> brokers) {
            this.simulation = simulation;
            this.partition = brokers.apply(simulation);
            simulation.runFor(1_000);
        }

        /** From now on, adds each change to the film. */
        public void film(Film film) {
            var scenes = new PartitionScenes(simulation, partition);
            camera = event -> scenes.film(film, event);
            camera.accept("All brokers have started.");
            simulation.observe(() -> camera.accept(""));
        }

        /** Plays an event, and lets the time after it pass. */
        public void play(Event event) {
            switch (event.what) {
                case SEND -> partition.send("reading " + ++sent);
                case KILL -> partition.killIfAnotherCanLead(event.broker);
                case RESTART -> partition.restartIfDown(event.broker);
                case ELECT -> partition.elect(event.broker);
                case CUT -> partition.cut(event.broker);
                case REJOIN -> partition.rejoin(event.broker);
                case WAIT -> {}
            }
            camera.accept(event.what == What.SEND ? "Reading `#" + sent + "` is sent." : "");
            simulation.runFor(event.pauseMs);
        }

        public ReplicatedPartition partition() {
            return partition;
        }
    }

    /** @param brokers one of the two ways to create a {@link ReplicatedPartition} */
    public Outages(Function<Simulation, ReplicatedPartition> brokers) {
        this.brokers = brokers;
    }

    @Override
    public List<Event> steps(long seed) {
        var random = new SplittableRandom(seed);
        return Stream.generate(() -> new Event(anyOf(random), 1 + random.nextInt(3),
                random.nextInt(random.nextInt(8) == 0 ? LONG_PAUSE_MS : SHORT_PAUSE_MS))).limit(EVENTS).toList();
    }

    /** Half of the events are readings. */
    private static What anyOf(SplittableRandom random) {
        return random.nextBoolean() ? What.SEND : What.values()[random.nextInt(What.WAIT.ordinal())];
    }

    /** The commands are in {@code OutageCommands}. */
    @Override
    public List<String> commands(long seed, List<Event> events) {
        var lines = events.stream().map(event -> "event(%s, %d, %d)   // %s".formatted(event.what, event.broker, event.pauseMs,
                describe(event)));
        return Stream.of(Stream.of("brokers(%d)".formatted(seed)), lines, Stream.of("settle()")).flatMap(part -> part).toList();
    }

    @Override
    public String describe(Event event) {
        var pause = event.pauseMs + " ms pass";
        return event.what == What.WAIT ? pause : event.what.words.formatted(event.broker) + ", then " + pause;
    }

    @Override
    public Event simpler(Event event) {
        return new Event(What.WAIT, 0, event.pauseMs);
    }

    @Override
    public void play(List<Event> events, SimulatedStage stage) {
        var run = new Run(stage.simulation(), brokers);
        stage.film().ifPresent(run::film);
        var partition = run.partition();
        for (var event : events) {
            run.play(event);
            requireAcknowledged(partition, partition.state().leader());
        }
        var trace = stage.simulation().trace();
        var limit = trace.count() + MOST_EVENTS_TO_SETTLE;
        var settled = partition.settle(() -> trace.count() > limit);
        requireAcknowledged(partition, partition.state().leader());
        expect("the followers after all outages", trace.count() > limit ? "one asks again and again" : "they catch up")
                .toBe("they catch up", "Each answer of the leader must bring a follower closer to the leader's log.");
        expect("the in-sync replicas, one minute after all outages have ended",
                partition.state().isr().stream().sorted().toList()).toBe(List.of(1, 2, 3),
                "All three brokers are running and can fetch, so each follower has had time to catch up and be added.");
        expect("all three logs are equal", settled).toBe(true, "The followers have had one minute to copy the leader's log.");
        for (int broker = 1; broker <= 3; broker++) {
            requireAcknowledged(partition, broker);
            expect("the log of broker " + broker, partition.records(broker)).toBe(partition.records(partition.state().leader()),
                    "It is in sync, so it must have the same records as the leader.");
        }
    }

    /** The leader is the only replica that clients see. */
    private static void requireAcknowledged(ReplicatedPartition partition, int broker) {
        expect("acknowledged readings that broker " + broker + " does not have", partition.lostBy(broker)).toBe(List.of(),
                "The producer was told that these readings are safe. The page shows which brokers had them at that moment.");
    }
}
