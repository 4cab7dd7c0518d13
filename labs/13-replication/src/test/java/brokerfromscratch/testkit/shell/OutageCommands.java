package brokerfromscratch.testkit.shell;

import brokerfromscratch.testkit.replication.Outages;
import brokerfromscratch.testkit.replication.Outages.Event;
import brokerfromscratch.testkit.replication.Outages.Run;
import brokerfromscratch.testkit.replication.Outages.What;
import brokerfromscratch.testkit.replication.ReplicatedPartition;
import minibroker.simulator.Simulation;

/** Commands for JShell to repeat a run of {@link Outages} event by event. {@code lab jshell} imports them for labs 13 and 14. */
public final class OutageCommands {
    private static final Moves<Run> MOVES = new Moves<>("there are no brokers yet. Start them: brokers(1)");

    private OutageCommands() {}

    /** Starts three simulated brokers that replicate one partition. With the same seed, the same happens again. */
    public static void brokers(long seed) {
        MOVES.start(new Run(new Simulation(seed), ReplicatedPartition::comparingEpochs));
        MOVES.model().film(MOVES.film());
        show();
    }

    /** Lets something happen to a broker, and then some time pass. */
    public static void event(What what, int broker, int pauseMs) {
        MOVES.model().play(new Event(what, broker, pauseMs));
        show();
    }

    /** Ends all outages, and waits until all replicas are in sync, at most for a minute. */
    public static void settle() {
        MOVES.model().partition().settle();
        show();
    }

    /** Shows everything since {@link #brokers} in the browser. */
    public static void replay() {
        MOVES.replay();
    }

    private static void show() {
        var partition = MOVES.model().partition();
        System.out.println("leader " + partition.state().leader() + ", in sync " + partition.state().isr());
        for (int id = 1; id <= 3; id++) {
            System.out.println("  broker " + id + (!partition.isRunning(id) ? " is down" : ": " + partition.records(id)
                    + ", high watermark " + partition.highWatermark(id) + ", lost " + partition.lostBy(id)));
        }
    }
}
