package brokerfromscratch.testkit.shell;

import brokerfromscratch.testkit.controller.ClusterByHand;

/** Commands for JShell to direct a {@link ClusterByHand}. {@code lab jshell 15} imports them. */
public final class ControllerCommands {
    private static final String HELP = """
        naive()   mine()                        starts three brokers with the naive controller, or with your classes
        send("a")                               sends a reading with acks=all
        pause(2)   resume(2)                    broker 2 is silent, or continues
        seconds(10)                             time passes; the controller fences a broker after more than 9 seconds
        copy(2)                                 broker 2 copies the leader's log, and is in sync again
        reboot(2)                               broker 2 loses its power and its last reading, and is back before anybody notices
        replay()                                shows your moves in the browser, step by step

        """;

    private static final Moves<ClusterByHand> MOVES = new Moves<>("there are no brokers yet. Start them: naive() or mine()");

    private ControllerCommands() {}

    /** Prints what can be typed: these commands, and those for real brokers. */
    public static void help() {
        Moves.help(HELP);
    }

    /** Importing {@code help} by name hides both forms of {@link ShellCommands}. */
    public static void help(String subjectOrCommand) {
        ShellCommands.help(subjectOrCommand);
    }

    /** Starts three brokers with the controller that loses readings. */
    public static void naive() {
        start(true);
    }

    /** Starts three brokers with the classes of lab 15. */
    public static void mine() {
        start(false);
    }

    private static void start(boolean isNaive) {
        MOVES.start(new ClusterByHand(isNaive));
        show("Three brokers, and broker 1 leads.");
    }

    /** Sends a reading with {@code acks=all}. */
    public static void send(String reading) {
        if (!MOVES.call(brokers -> brokers.send(reading))) {
            System.out.println("not acknowledged: there is no leader, or an in-sync replica is silent");
        }
        show("`send(\"" + reading + "\")`:");
    }

    /** Lets a broker copy the leader's log. */
    public static void copy(int broker) {
        if (!MOVES.call(brokers -> brokers.copy(broker))) {
            System.out.println("nothing is copied: this broker and a leader must be running");
        }
        show("`copy(" + broker + ")`:");
    }

    /** Lets a broker be silent. */
    public static void pause(int broker) {
        MOVES.run(brokers -> brokers.pause(broker));
        show("`pause(" + broker + ")`:");
    }

    /** Lets a silent broker continue. */
    public static void resume(int broker) {
        MOVES.run(brokers -> brokers.resume(broker));
        show("`resume(" + broker + ")`:");
    }

    /** Cuts the power of a broker for a moment. */
    public static void reboot(int broker) {
        MOVES.run(brokers -> brokers.reboot(broker));
        show("`reboot(" + broker + ")`:");
    }

    /** Lets time pass. */
    public static void seconds(int seconds) {
        MOVES.run(brokers -> brokers.seconds(seconds));
        show("`seconds(" + seconds + ")`:");
    }

    /** Shows all moves since the start in the browser. */
    public static void replay() {
        MOVES.replay();
    }

    private static void show(String event) {
        var brokers = MOVES.model();
        MOVES.film().add(event, brokers.scene());
        System.out.println(brokers);
        if (!brokers.lost().isEmpty()) {
            System.out.println("LOST: the leader lacks the acknowledged readings " + brokers.lost());
        }
    }
}
