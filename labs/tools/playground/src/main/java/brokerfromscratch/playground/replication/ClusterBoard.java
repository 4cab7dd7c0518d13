package brokerfromscratch.playground.replication;

import static brokerfromscratch.playground.replication.NodeIds.NONE;

import brokerfromscratch.playground.game.Board;
import brokerfromscratch.playground.game.BoardScene;
import brokerfromscratch.playground.replication.ClusterScene.Node;
import brokerfromscratch.playground.replication.ClusterScene.Overlay;
import brokerfromscratch.playground.replication.ClusterScene.State;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Makes the moves of one game on a {@link Cluster}, and stops time at each event that deserves a sentence.
 *
 * <p>Addresses count these stops, so a new kind of stop would change the games in links that people have kept.
 */
final class ClusterBoard implements Board {
    /** After exactly a second, the followers would be between two fetches, which is rare and would surprise the reader. */
    private static final int LONGEST_STEP_MS = 1_050;
    /** No timeout of a broker or client is longer, so after this time without news, there will be none. */
    private static final int PATIENCE_MS = Route.REQUEST_TIMEOUT_MS + 1_000;
    /** Retries can go on for ever. */
    private static final int LONGEST_WAIT_MS = 40_000;

    final Cluster cluster;
    private final ClusterChallenge challenge;
    private final boolean isMine;
    private final Timers timers;
    private final GameHistory history;
    private final ClientNews clientNews;
    private final long beganMs;
    private final ClusterScene start;
    private Overlay overlay;
    private int lastMoveMs;
    private int lastNewsMs;
    private boolean isQuiet = true;
    private boolean isWon;

    ClusterBoard(ClusterChallenge challenge, Cluster cluster, boolean isMine) {
        this.challenge = challenge;
        this.cluster = cluster;
        this.isMine = isMine;
        timers = new Timers(cluster);
        beganMs = cluster.simulation.nowMs();
        history = new GameHistory(cluster.look());
        clientNews = new ClientNews(history);
        start = withOverlay();
    }

    @Override
    public BoardScene start() {
        return start;
    }

    @Override
    public boolean isPossible(String move) {
        return offered().isPossible(Move.named(move).orElseThrow());
    }

    @Override
    public Frame make(String word) {
        var move = Move.named(word).orElseThrow();
        var before = history.now();
        lastMoveMs = nowMs();
        isQuiet = false;
        clientNews.forget();
        cluster.make(move);
        history.moves.add(move);
        history.see(cluster.look(), nowMs());
        var news = new ArrayList<>(List.of(MoveNews.of(move, history.now())));
        if (move.action() == Action.RESUME) {                  // the broker immediately handles all that has arrived
            new BrokerNews(before, history.now(), history).addTo(news);
        }
        return frame(news);
    }

    @Override
    public Frame step() {
        var news = new ArrayList<News>();
        if (!cluster.simulation.runUntil(() -> look(news), LONGEST_STEP_MS)) {
            look(news);                                    // the clock has moved since the last event
        }
        var frame = frame(news);
        isQuiet = news.isEmpty() && !isWorthWaiting();
        return frame;
    }

    private boolean isWorthWaiting() {
        if (nowMs() - lastMoveMs >= LONGEST_WAIT_MS) {
            return false;
        }
        var winsByWaiting = challenge.condition() == WriteGoals.STOPS && !isWon && history.now().writes().isWaiting();
        if (winsByWaiting || overlay.timer().isPresent()) {
            return true;
        }
        return !isAtRest(history.now()) && nowMs() - lastNewsMs < PATIENCE_MS;
    }

    /** Adds what has changed since the last look, and returns true if there is any news. */
    private boolean look(List<News> news) {
        var before = history.now();
        history.see(cluster.look(), nowMs());
        new BrokerNews(before, history.now(), history).addTo(news);
        clientNews.addTo(news, before, history.now());
        return !news.isEmpty();
    }

    /** Returns true if all that can work does work, so that waiting longer would only cost the reader's time. */
    private static boolean isAtRest(ClusterScene scene) {
        var leader = scene.leadership().leader();
        return !scene.writes().isWaiting() && scene.controller() != NONE && leader == scene.reads().broker()
            && leader != NONE && scene.network().cuts().isEmpty()
            && scene.nodes().stream().allMatch(node -> isSettled(node, scene));
    }

    private static boolean isSettled(Node node, ClusterScene scene) {
        if (node.isDown()) {
            return node.isFenced();
        }
        var isCatchingUp = scene.hasReplica(node.id()) && !scene.leadership().isr().contains(node.id());
        return node.state() == State.RUNNING && !node.isFenced() && !isCatchingUp;
    }

    private Frame frame(List<News> news) {
        if (!isWon && isReached()) {
            isWon = true;
            if (news.isEmpty()) {                          // the goal was to make the producer wait
                var seconds = history.now().writes().waitedMs() / 1000;
                return frame(List.of(News.major("The producer has waited for " + seconds + " seconds.")));
            }
        }
        if (!news.isEmpty()) {
            lastNewsMs = nowMs();
        }
        var told = news.stream().reduce(News::and).orElse(News.routine(""));
        return new Frame(withOverlay(), isMine ? told.withoutRules() : told.sentence(), told.isMajor(), nowMs());
    }

    private ClusterScene withOverlay() {
        overlay = new Overlay(timers.next(history.now()), challenge.detail(history.now()));
        return history.now().with(overlay);
    }

    @Override
    public boolean isQuiet() {
        return isQuiet;
    }

    @Override
    public boolean isReached() {
        return challenge.condition().check(history).isReached();
    }

    @Override
    public Optional<Verdict> verdict() {
        var finding = challenge.condition().check(history);
        if (isMine) {
            var remark = finding.isReached() ? "Your classes took part; play the same address without `--mine` to compare." : "";
            return finding.withRule(remark).verdict();
        }
        if (finding.isReached() || !start.setup().equals(challenge.setup())) {
            return finding.verdict();
        }
        return new DeadEnds(history).find(challenge.name()).map(finding::asDeadEnd).orElse(finding).verdict();
    }

    @Override
    public Controls controls() {
        return offered().controls();
    }

    private ClusterControls offered() {
        return new ClusterControls(challenge.rules(), history.now(), history.moves, isQuiet, isWon);
    }

    @Override
    public String setup() {
        return start.setup().inWords();
    }

    @Override
    public String hash() {
        return cluster.simulation.traceHash();
    }

    private int nowMs() {
        return (int) (cluster.simulation.nowMs() - beganMs);
    }
}
