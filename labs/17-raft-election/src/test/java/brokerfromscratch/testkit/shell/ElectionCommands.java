package brokerfromscratch.testkit.shell;

import brokerfromscratch.testkit.election.VotersByHand;
import java.util.function.Predicate;

/** Commands for JShell to direct an election among three brokers, message by message. {@code lab jshell 17} imports them. */
public final class ElectionCommands {
    private static final VotersByHand.Listener PRINTER = (broker, what) -> System.out.println("broker " + broker + " " + what);

    private static final String HELP = """
        naive()   mine()                        starts three brokers with the naive election, or with the class Election
        candidate(1)                            broker 1 asks the others for their votes
        deliver(1, 3)   lose(1, 3)              the oldest message from broker 1 to broker 3 arrives, or is lost
        restart(3)                              broker 3 is killed, and starts again with what it has saved
        replay()                                shows your moves in the browser, step by step

        """;

    private static final Moves<VotersByHand> MOVES = new Moves<>("there are no brokers yet. Start them: naive() or mine()");

    private ElectionCommands() {}

    /** Prints what can be typed: these commands, and those for a cluster. */
    public static void help() {
        Moves.help(HELP);
    }

    /** Importing {@code help} by name hides both forms of {@link ShellCommands}. */
    public static void help(String subjectOrCommand) {
        ShellCommands.help(subjectOrCommand);
    }

    /** Starts three brokers with the election that breaks. */
    public static void naive() {
        start(VotersByHand.naive(PRINTER));
        System.out.println("brokers 1, 2 and 3 have no controller. They use the naive election");
    }

    /** Starts three brokers with the class Election: yours, if it compiles. */
    public static void mine() {
        start(VotersByHand.electing(PRINTER));
        System.out.println("brokers 1, 2 and 3 have no controller. They use the class Election");
    }

    /** A broker asks the others for their votes. */
    public static void candidate(int broker) {
        act(broker, broker, all -> all.candidate(broker), "");
    }

    /** The oldest message from one broker to another arrives. */
    public static void deliver(int from, int to) {
        act(from, to, all -> all.deliver(from, to), "there is no message from %d to %d".formatted(from, to));
    }

    /** The oldest message from one broker to another is lost. */
    public static void lose(int from, int to) {
        act(from, to, all -> all.lose(from, to), "there is no message from %d to %d".formatted(from, to));
    }

    /** A broker is killed and starts again with what it has saved. */
    public static void restart(int broker) {
        act(broker, broker, all -> all.restart(broker), "");
    }

    /** Starts the broker of {@link ShellCommands#cluster(int)} again, because this class hides its command. */
    public static void restart() {
        ShellCommands.restart();
    }

    /** Shows all moves since the start in the browser. */
    public static void replay() {
        MOVES.replay();
    }

    private static void start(VotersByHand started) {
        MOVES.start(started);
        MOVES.model().film(MOVES.film());
    }

    private static void act(int one, int other, Predicate<VotersByHand> action, String nothing) {
        var voters = MOVES.model();
        if (Math.min(one, other) < 1 || Math.max(one, other) > VotersByHand.BROKERS) {
            throw Slips.shorten(new IllegalArgumentException("the brokers are 1, 2 and 3"));
        }
        if (!action.test(voters)) {
            System.out.println(nothing);
        }
        voters.onTheWay().forEach(message -> System.out.println("  on the way  " + message));
        voters.controllers().forEach((epoch, controllers) -> {
            if (controllers.size() > 1) {
                System.out.println("TWO CONTROLLERS in epoch " + epoch + ": " + controllers);
            }
        });
    }
}
