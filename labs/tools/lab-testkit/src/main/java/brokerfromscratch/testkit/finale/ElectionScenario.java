package brokerfromscratch.testkit.finale;

import static brokerfromscratch.testkit.finale.SimulatedBrokers.IDS;
import static brokerfromscratch.testkit.finale.Trials.require;

import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import minibroker.election.ElectionTimeouts;
import minibroker.election.OffsetAndEpoch;
import minibroker.election.QuorumState;
import minibroker.simulator.Simulation;

/**
 * Elections on a slow network, where two candidates often compete. Only the voters of the brokers run, and no winner announces
 * itself, so the others go on asking. Voter 3 has an outdated log, and restarts after each request.
 */
final class ElectionScenario {
    private static final int SEEDS = 100;
    private static final int DURATION_MS = 20_000;
    private static final int TICK_MS = 10;
    private static final int LONGEST_DELAY_MS = 300;
    private static final int OUTDATED = 3;
    private static final ElectionTimeouts TIMEOUTS = new ElectionTimeouts(1_000, 2_000, 200);

    private final Simulation simulation;
    private final SplittableRandom random;
    private final Map<Integer, QuorumState> voters = new TreeMap<>();
    private final Map<Integer, Set<Integer>> candidatesByEpoch = new TreeMap<>();
    private final Map<Integer, Integer> winnerByEpoch = new TreeMap<>();

    private ElectionScenario(long seed) {
        simulation = new Simulation(seed);
        random = new SplittableRandom(seed);
        IDS.forEach(id -> start(id, logEnd(id).epoch(), QuorumState.NOBODY));
    }

    static void play(Consumer<String> story) {
        story.accept("Three voters hold elections on a slow network. One has an outdated log, and keeps restarting.");
        var contested = LongStream.rangeClosed(1, SEEDS).map(seed -> new ElectionScenario(seed).run()).sum();
        story.accept("In %d runs, %d epochs had two candidates, and none had two winners.".formatted(SEEDS, contested));
    }

    /** Returns the number of epochs with more than one candidate. */
    private long run() {
        while (simulation.nowMs() < DURATION_MS) {
            IDS.forEach(id -> change(id, voter -> voter.tick(simulation.nowMs())));
            simulation.runFor(TICK_MS);
        }
        require(!winnerByEpoch.isEmpty(), "Nobody was elected with seed %d.", simulation.seed());
        return candidatesByEpoch.values().stream().filter(candidates -> candidates.size() > 1).count();
    }

    private void start(int id, int epoch, int votedId) {
        voters.put(id, new QuorumState(id, IDS, TIMEOUTS, random, epoch, votedId, simulation.nowMs()));
    }

    /** Passes an event to a voter, sends its requests, and judges its new role. */
    private void change(int id, Consumer<QuorumState> event) {
        var voter = voters.get(id);
        var ballot = voter.ballot();
        event.accept(voter);
        if (voter.isAsking() && voter.ballot() != ballot) {
            IDS.stream().filter(other -> other != id).forEach(other -> ask(id, other));
        }
        if (voter.role() == QuorumState.Role.CANDIDATE) {
            candidatesByEpoch.computeIfAbsent(voter.epoch(), epoch -> new TreeSet<>()).add(id);
        } else if (voter.isLeader()) {
            int first = winnerByEpoch.computeIfAbsent(voter.epoch(), epoch -> id);
            require(first == id, "Voters %d and %d have both won epoch %d.", first, id, voter.epoch());
            require(id != OUTDATED, "The voter with the outdated log has won epoch %d.", voter.epoch());
        }
    }

    private void ask(int from, int to) {
        var sender = voters.get(from);
        var request = sender.request(logEnd(from));
        var ballot = sender.ballot();
        deliver(to, receiver -> {
            var response = receiver.vote(request, logEnd(to), simulation.nowMs());
            if (to == OUTDATED) {
                start(to, receiver.epoch(), receiver.votedId());
            }
            deliver(from, voter -> {
                if (voter == sender) {                      // a restart closes the connection
                    voter.answered(to, ballot, response, simulation.nowMs());
                }
            });
        });
    }

    private void deliver(int to, Consumer<QuorumState> message) {
        simulation.after(random.nextInt(LONGEST_DELAY_MS), () -> change(to, message));
    }

    /** The outdated log is the longest one, but its last record is from an earlier epoch. */
    private static OffsetAndEpoch logEnd(int id) {
        return id == OUTDATED ? new OffsetAndEpoch(9, 1) : new OffsetAndEpoch(7, 2);
    }
}
