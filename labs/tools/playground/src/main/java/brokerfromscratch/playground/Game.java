package brokerfromscratch.playground;

import brokerfromscratch.playground.ClusterScene.Marks;
import brokerfromscratch.playground.ClusterScene.State;
import brokerfromscratch.playground.Move.Kind;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * Plays moves, and keeps a step for each of them and for each event that deserves a sentence.
 *
 * <p><b>Invariant:</b> a new game that plays {@link #address} has the same steps and the same history of the simulation.
 */
final class Game {
    static final int MOST_MOVES = 200;
    static final int LONGEST_MS = 600_000;
    /** After exactly a second, the followers would be between two fetches, which is rare and would surprise the reader. */
    private static final int LONGEST_STEP_MS = 1_050;
    /** No timeout of a broker or client is longer, so after this time without news, there will be none. */
    private static final int PATIENCE_MS = Route.REQUEST_TIMEOUT_MS + 1_000;
    /** Retries can go on for ever. */
    private static final int LONGEST_WAIT_MS = 40_000;

    /** @param moves how many of the game's moves lead here; they are followed by {@code steps} times {@link Move#STEP} */
    record Step(ClusterScene scene, News news, int atMs, int moves, int steps) {}

    private final Address start;
    private final Cluster cluster;
    private final Timers timers;
    private final ClientNews clientNews = new ClientNews();
    private final long beganMs;
    private final List<Move> moves = new ArrayList<>();    // without the steps after the last other move
    private final List<Step> history = new ArrayList<>();
    private int steps;
    private ClusterScene scene;                            // after the last event of the simulation
    private Step now;
    private int lastMoveMs;
    private boolean isQuiet = true;
    private boolean hasOldLeaderAcknowledged;
    private int wonAt = -1;                                // an index in the history

    Game(Address address) {
        start = address.with(List.of());
        cluster = new Cluster(address.seed(), address.setup());
        timers = new Timers(cluster);
        beganMs = cluster.simulation.nowMs();
        scene = cluster.look();
        show(News.routine(challenge().opening()));
    }

    /** Makes a move. One that is not possible now has no effect, and is not part of the address. */
    void play(Move move) {
        if (!isPossible(move)) {
            return;
        }
        if (move.isTime()) {
            var known = history.size();
            do {
                step();
            } while (!isQuiet && (move.kind() == Kind.WAIT || move.kind() == Kind.NEXT && history.size() == known));
            return;
        }
        moves.addAll(Collections.nCopies(steps, Move.STEP));
        moves.add(move);
        steps = 0;
        lastMoveMs = nowMs();
        isQuiet = false;
        clientNews.forget();
        cluster.make(move);
        scene = cluster.look();
        show(News.of(move, scene));
    }

    boolean isPossible(Move move) {
        return !isOver()
            && (move.isTime() || made().size() < MOST_MOVES && challenge().allows(move, this)
                && Controls.isPossible(move, scene));
    }

    /** Returns true if the limit of moves or of time is reached. */
    boolean isOver() {
        return nowMs() >= LONGEST_MS || isQuiet && made().size() >= MOST_MOVES;
    }

    /** Steps that end in silence are written as one {@link Move#WAIT}, which also fits a game with other settings. */
    private void step() {
        var news = new ArrayList<News>();
        if (!cluster.simulation.runUntil(() -> look(news), LONGEST_STEP_MS)) {
            look(news);                                    // the clock has moved since the last event
        }
        steps++;
        show(news.stream().reduce(News::and).orElse(null));
        var silentMs = nowMs() - history.get(history.size() - 1).atMs();
        isQuiet = nowMs() >= LONGEST_MS || news.isEmpty() && (nowMs() - lastMoveMs >= LONGEST_WAIT_MS
            || !challenge().needsTime(this) && now.scene().marks().timer().isEmpty() && (isAtRest() || silentMs >= PATIENCE_MS));
        if (isQuiet) {
            moves.add(Move.WAIT);
            steps = 0;
        }
    }

    private boolean look(List<News> news) {
        var before = scene;
        scene = cluster.look();
        new BrokerNews(before, scene).addTo(news);
        clientNews.addTo(news, before, scene);
        var acknowledged = scene.writes().acknowledged();
        if (acknowledged.size() > before.writes().acknowledged().size()) {
            hasOldLeaderAcknowledged |= scene.isOldLeader(acknowledged.get(acknowledged.size() - 1).broker());
        }
        return !news.isEmpty();
    }

    /** Returns true if all that can work does work, so that waiting longer would only cost the reader's time. */
    private boolean isAtRest() {
        var leader = scene.leadership().leader();
        return !scene.writes().isWaiting() && scene.controller() != ClusterScene.NONE && leader == scene.reads().broker()
            && leader != ClusterScene.NONE && scene.network().cuts().isEmpty()
            && scene.nodes().stream().allMatch(node -> node.isDown() ? node.isFenced() : node.state() == State.RUNNING
                && !node.isFenced() && scene.hasReplica(node.id()) == scene.leadership().isr().contains(node.id()));
    }

    /** Shows the current scene. Without {@code news}, only time has passed, and the last sentence stays. */
    private void show(News news) {
        var isWon = wonAt < 0 && challenge().isReached().test(this);
        var told = news != null ? news
            : isWon ? News.major("The producer has waited for " + scene.writes().waitedMs() / 1000 + " seconds.") : null;
        var words = Math.max(challenge().words(scene), now == null ? 0 : now.scene().marks().words());
        var marks = new Marks(told == null ? List.of() : told.messages(), timers.next(scene), words);
        now = new Step(scene.with(marks), told == null ? now.news() : told, nowMs(), moves.size(), steps);
        if (told != null) {
            history.add(now);
        }
        if (isWon) {
            wonAt = history.size() - 1;
        }
    }

    // ---- for the challenges and the answer ----

    Challenge challenge() {
        return start.challenge();
    }

    ClusterScene scene() {
        return scene;
    }

    Step now() {
        return now;
    }

    List<Step> history() {
        return history;
    }

    /** Returns the moves that are more than the passing of time. */
    List<Move> made() {
        return moves.stream().filter(move -> !move.isTime()).toList();
    }

    /** Returns true if a broker has acknowledged a record after another one had become the leader. */
    boolean hasOldLeaderAcknowledged() {
        return hasOldLeaderAcknowledged;
    }

    boolean isQuiet() {
        return isQuiet;
    }

    /** Returns the index in the history at which the goal was reached, or -1. */
    int wonAt() {
        return wonAt;
    }

    String hash() {
        return cluster.simulation.traceHash();
    }

    Address address() {
        return address(moves.size(), steps);
    }

    Address address(int firstMoves, int moreSteps) {
        var all = new ArrayList<>(moves.subList(0, firstMoves));
        all.addAll(Collections.nCopies(moreSteps, Move.STEP));
        return start.with(all);
    }

    private int nowMs() {
        return (int) (cluster.simulation.nowMs() - beganMs);
    }
}
