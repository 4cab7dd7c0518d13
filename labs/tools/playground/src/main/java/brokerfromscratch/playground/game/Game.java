package brokerfromscratch.playground.game;

import brokerfromscratch.playground.game.Board.Frame;
import brokerfromscratch.playground.game.Board.Verdict;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * Plays moves on a board, and keeps a step for each of them and for each event that deserves a sentence.
 *
 * <p><b>Invariant:</b> a new game that plays {@link #address} has the same steps and the same history of the simulation.
 */
public final class Game {
    public static final int MOST_MOVES = 200;
    public static final int LONGEST_MS = 600_000;

    /** Time passes until something happens, but for at most about a second. */
    public static final String STEP = "step";
    /** Time passes until something happens. */
    public static final String NEXT = "next";
    /** Time passes until nothing more happens. */
    public static final String WAIT = "wait";
    /** Like {@link #WAIT}, but time also stops when the goal is reached, so that the picture shows that moment. */
    public static final String SKIP = "skip";

    /** A frame, and the way to it: the first {@code moves} moves of the game, and then {@code steps} times {@link #STEP}. */
    public record Step(BoardScene scene, String sentence, boolean isMajor, int atMs, int moves, int steps) {}

    private final Address start;
    private final Board board;
    private final List<String> moves = new ArrayList<>();  // without the steps after the last other move
    private final List<Step> history = new ArrayList<>();
    private int steps;
    private Step now;
    private boolean isQuiet = true;
    private int wonAt = -1;                                // an index in the history
    private Optional<Verdict> win = Optional.empty();

    /** Plays the moves of an address. For {@code isMine}, see {@link Challenge#open}. */
    public Game(Address address, boolean isMine) {
        start = address.with(List.of());
        board = challenge().open(address.seed(), address.settings(), isMine);
        show(new Frame(board.start(), hasUsualSettings() ? challenge().opening()
            : "This game has other settings: " + board.setup() + ".", false, 0));
        address.moves().forEach(this::play);
    }

    public static boolean isTime(String move) {
        return List.of(STEP, NEXT, WAIT, SKIP).contains(move);
    }

    /** Makes a move. One that is not possible now has no effect, and is not part of the address. */
    public void play(String move) {
        if (!isPossible(move)) {
            return;
        }
        if (isTime(move)) {
            passTime(move);
            return;
        }
        moves.addAll(Collections.nCopies(steps, STEP));
        moves.add(move);
        steps = 0;
        isQuiet = false;
        show(board.make(move));
    }

    private void passTime(String move) {
        var known = history.size();
        var wasWon = isWon();
        var isFarEnough = false;
        while (!isFarEnough) {
            step();
            isFarEnough = isQuiet || switch (move) {
                case STEP -> true;
                case NEXT -> history.size() > known;
                case SKIP -> isWon() && !wasWon;
                default -> false;
            };
        }
    }

    public boolean isPossible(String move) {
        return !isOver() && (isTime(move) || made().size() < MOST_MOVES && board.isPossible(move));
    }

    /** Returns true if the limit of moves or of time is reached. */
    boolean isOver() {
        return now.atMs() >= LONGEST_MS || isQuiet && made().size() >= MOST_MOVES;
    }

    /** Steps that end in silence are written as one {@link #WAIT}, which also fits a game with other settings. */
    private void step() {
        steps++;
        show(board.step());
        isQuiet = now.atMs() >= LONGEST_MS || board.isQuiet();
        if (isQuiet) {
            moves.add(WAIT);
            steps = 0;
        }
    }

    /** If only time has passed, the last sentence stays. */
    private void show(Frame frame) {
        var isNews = !frame.sentence().isEmpty();
        now = new Step(frame.scene(), isNews ? frame.sentence() : now.sentence(), frame.isMajor(), frame.atMs(), moves.size(),
            steps);
        if (isNews) {
            history.add(now);
        }
        if (!isWon() && board.isReached()) {
            wonAt = history.size() - 1;
            win = board.verdict();
        }
    }

    public Challenge challenge() {
        return start.challenge();
    }

    public Board board() {
        return board;
    }

    public Step now() {
        return now;
    }

    public List<Step> history() {
        return history;
    }

    /** Returns the moves that are more than the passing of time. */
    public List<String> made() {
        return moves.stream().filter(move -> !isTime(move)).toList();
    }

    public boolean isQuiet() {
        return isQuiet;
    }

    boolean isWon() {
        return wonAt >= 0;
    }

    /** Returns the index in the history at which the goal was reached, or -1. */
    public int wonAt() {
        return wonAt;
    }

    /** Returns why the goal was reached; or, when the moves have had all their effects, why it was not. */
    public Optional<Verdict> verdict() {
        if (isWon()) {
            return win;
        }
        return isQuiet && !made().isEmpty() ? board.verdict() : Optional.empty();
    }

    boolean hasUsualSettings() {
        return start.settings().equals(Address.of(challenge()).settings());
    }

    public Address address() {
        return address(moves.size(), steps);
    }

    Address address(int firstMoves, int moreSteps) {
        var all = new ArrayList<>(moves.subList(0, firstMoves));
        all.addAll(Collections.nCopies(moreSteps, STEP));
        return start.with(all);
    }
}
