package minibroker.election;

import static brokerfromscratch.testkit.check.Expect.expect;

import brokerfromscratch.recording.Ballots;
import brokerfromscratch.testkit.story.SeededStory;
import brokerfromscratch.testkit.story.SimulatedStage;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Three brokers start at the same moment. They are equally fast, and so is each message. So only the random times of
 * {@link ElectionTimeouts} can make a difference.
 */
final class SameMoment implements SeededStory<Integer> {
    private static final ElectionTimeouts TIMEOUTS = new ElectionTimeouts(1_000, 2_000, 1_000);
    private static final List<Integer> VOTERS = List.of(1, 2, 3);
    private static final int EPOCH = 4;
    private static final int MESSAGE_MS = 5;
    private static final long MINUTE_MS = 60_000;

    @Override
    public List<Integer> steps(long seed) {
        return VOTERS;
    }

    @Override
    public String describe(Integer id) {
        return "broker " + id + " starts";
    }

    @Override
    public void play(List<Integer> ids, SimulatedStage stage) {
        var started = new Brokers(stage);
        ids.forEach(started::add);
        if (started.brokers.size() < 2) {
            return;                                    // one broker is not a majority, so there cannot be a controller
        }
        started.brokers.keySet().forEach(started::schedule);
        var hasController = stage.simulation()
            .runUntil(() -> started.brokers.values().stream().anyMatch(QuorumState::isLeader), MINUTE_MS);
        expect("the time until there is a controller", hasController ? "less than a minute" : "more than a minute")
            .ifSo(isAlwaysEqual(), "all brokers wait the same time, so they ask at the same moment again and again.")
            .toBe("less than a minute", "The brokers start at the same moment, and are equally fast, so only their waiting "
                + "times can differ. They have begun %d epochs.".formatted(started.epochs()));
    }

    private static boolean isAlwaysEqual() {
        var random = new SplittableRandom(1);
        return Stream.generate(() -> List.of(TIMEOUTS.randomElectionMs(random), TIMEOUTS.randomBackoffMs(random)))
            .limit(10).distinct().count() == 1;
    }

    /** The brokers that were started, and the network between them. */
    private record Brokers(SimulatedStage stage, Map<Integer, QuorumState> brokers, Map<Integer, Integer> ballots) {
        Brokers(SimulatedStage stage) {
            this(stage, new TreeMap<>(), new TreeMap<>());
        }

        void add(int id) {
            var random = new SplittableRandom(stage.seed() * 31 + id);
            brokers.put(id, new QuorumState(id, VOTERS, TIMEOUTS, random, EPOCH, QuorumState.NOBODY, 0));
            ballots.put(id, 0);
        }

        int epochs() {
            return brokers.values().iterator().next().epoch() - EPOCH;
        }

        private long nowMs() {
            return stage.simulation().nowMs();
        }

        void schedule(int id) {
            var broker = brokers.get(id);
            var deadlineMs = broker.deadlineMs();
            if (!broker.isLeader()) {
                stage.simulation().after(Math.max(0, deadlineMs - nowMs()), () -> {
                    if (broker.deadlineMs() == deadlineMs) {
                        broker.tick(nowMs());
                        settle(id);
                    }
                });
            }
        }

        /** Asks the other brokers if a new ballot has begun. */
        private void settle(int id) {
            var broker = brokers.get(id);
            var ballot = broker.ballot();
            if (ballot != ballots.put(id, ballot) && broker.isAsking()) {
                var request = broker.request(OffsetAndEpoch.NONE);
                brokers.keySet().stream().filter(other -> other != id).forEach(other -> ask(id, other, ballot, request));
            }
            schedule(id);
            stage.film().ifPresent(film -> film.add("At %d ms: Broker %d is in the role %s, in epoch %d."
                .formatted(nowMs(), id, broker.role(), broker.epoch()), scene()));
        }

        private Ballots scene() {
            var epoch = brokers.values().stream().mapToInt(QuorumState::epoch).max().orElseThrow();
            return new Ballots(epoch, VOTERS.stream().map(id -> voter(id, brokers.get(id), epoch)).toList(), List.of());
        }

        /** @param broker null if it was not started */
        private static Ballots.Voter voter(int id, QuorumState broker, int epoch) {
            var hasVoted = broker != null && broker.epoch() == epoch && broker.votedId() != QuorumState.NOBODY;
            return new Ballots.Voter(id, hasVoted && broker.isLeader(), hasVoted ? List.of(broker.votedId()) : List.of());
        }

        private void say(int from, int to, String text) {
            stage.message(StageListener.column(from), StageListener.column(to), "%s", text);
        }

        private void ask(int id, int other, int ballot, Vote.Request request) {
            stage.simulation().after(MESSAGE_MS, () -> {
                say(id, other, (request.preVote() ? "pre-vote" : "vote") + " request, epoch " + request.epoch());
                var response = brokers.get(other).vote(request, OffsetAndEpoch.NONE, nowMs());
                settle(other);
                stage.simulation().after(MESSAGE_MS, () -> {
                    say(other, id, (response.granted() ? "yes" : "no") + ", epoch " + response.epoch());
                    brokers.get(id).answered(other, ballot, response, nowMs());
                    settle(id);
                });
            });
        }
    }
}
