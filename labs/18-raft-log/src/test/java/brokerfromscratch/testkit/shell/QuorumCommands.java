package brokerfromscratch.testkit.shell;

import brokerfromscratch.testkit.quorum.QuorumByHand;

/** Commands for JShell to direct a {@link QuorumByHand}. {@code lab jshell 18} imports them. */
public final class QuorumCommands {
    private static final String HELP = """
        naive()   mine()                        starts three nodes with the naive leader, or with your classes
        elect(1)                                node 1 leads the next epoch, if another node may vote for it
        write("a")                              the leader appends a record
        fetch(2)                                node 2 gets one answer, with one record at most, and reports its new end
        snapshot()                              the leader replaces its committed records with a snapshot
        settle()                                both followers fetch until they should have everything
        replay()                                shows your moves in the browser, step by step

        """;

    private static final Moves<QuorumByHand> MOVES = new Moves<>("there are no nodes yet. Start them: naive() or mine()");

    private QuorumCommands() {}

    /** Prints what can be typed: these commands, and those for real brokers. */
    public static void help() {
        Moves.help(HELP);
    }

    /** Importing {@code help} by name hides both forms of {@link ShellCommands}. */
    public static void help(String subjectOrCommand) {
        ShellCommands.help(subjectOrCommand);
    }

    /** Starts three nodes whose leader commits whatever a majority has. */
    public static void naive() {
        start(true);
    }

    /** Starts three nodes with the classes of lab 18. */
    public static void mine() {
        start(false);
    }

    private static void start(boolean isNaive) {
        MOVES.start(new QuorumByHand(isNaive));
        MOVES.model().film(MOVES.film());
        System.out.println(QuorumByHand.HEADING);
    }

    /** Lets a node ask for votes. */
    public static void elect(int node) {
        show(MOVES.call(nodes -> nodes.elect(node)));
    }

    /** Lets the leader append a record. */
    public static void write(String value) {
        show(MOVES.call(nodes -> nodes.write(value)));
    }

    /** Lets a follower fetch once. */
    public static void fetch(int node) {
        show(MOVES.call(nodes -> nodes.fetch(node)));
    }

    /** Lets the leader take a snapshot. */
    public static void snapshot() {
        show(MOVES.model().snapshot());
    }

    /** Lets both followers fetch many times. */
    public static void settle() {
        show(MOVES.model().settle());
    }

    /** Shows all moves since the start in the browser. */
    public static void replay() {
        MOVES.replay();
    }

    private static void show(String event) {
        var nodes = MOVES.model();
        System.out.println(nodes + event);
        nodes.damage().ifPresent(damage -> System.out.println("BROKEN: " + damage));
    }
}
