package brokerfromscratch.book.scripts;

import brokerfromscratch.recording.Scene;
import brokerfromscratch.recording.Stage;
import brokerfromscratch.testkit.election.VotersByHand;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * The voters of lab 17, with a timer each. A broker becomes a candidate only when its timer runs out. As in {@code QuorumState},
 * each vote that a broker gives, even to itself, sets its timer anew, and a winner has none.
 */
final class TimedVoters implements Stage {
    private static final int TICK_MS = 100;

    private final VotersByHand voters;
    private final Map<Integer, Integer> timeoutsMs;
    private final Map<Integer, Integer> leftMs;
    private int votesSeen;

    /** @param timeoutsMs by broker, in whole tenths of a second */
    TimedVoters(VotersByHand voters, Map<Integer, Integer> timeoutsMs) {
        this.voters = voters;
        this.timeoutsMs = timeoutsMs;
        this.leftMs = new TreeMap<>(timeoutsMs);
    }

    /** Lets time pass. Messages arrive only when the script delivers them. */
    @Override
    public Scene next(Predicate<Scene> isWanted) {
        for (int waitedMs = 0; waitedMs < 20 * TICK_MS && !isWanted.test(now()); waitedMs += TICK_MS) {
            leftMs.replaceAll((id, ms) -> ms - TICK_MS);
            leftMs.keySet().stream().filter(id -> leftMs.get(id) == 0).forEach(voters::candidate);
        }
        return now();
    }

    private Scene now() {
        voters.votes().stream().skip(votesSeen).forEach(vote -> leftMs.put(vote.voter(), timeoutsMs.get(vote.voter())));
        votesSeen = voters.votes().size();
        voters.controllers().values().forEach(leftMs.keySet()::removeAll);
        return voters.scene().with(leftMs);
    }
}
