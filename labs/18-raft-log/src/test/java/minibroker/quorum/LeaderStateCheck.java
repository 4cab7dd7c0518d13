package minibroker.quorum;

import static brokerfromscratch.testkit.check.Expect.expect;
import static minibroker.quorum.LeaderState.UNKNOWN;

import brokerfromscratch.testkit.check.Must;
import brokerfromscratch.testkit.check.RandomCheck;
import brokerfromscratch.testkit.check.Step;
import brokerfromscratch.testkit.random.RandomCalls;
import brokerfromscratch.testkit.story.Stories;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@Step(1)
@DisplayName("Commit by majority")
class LeaderStateCheck {
    private static final long LARGE = 5_000_000_000L;

    private final List<String> calls = new ArrayList<>();
    private LeaderState state;

    @Test
    @DisplayName("the leader remembers the last offset and the last request of each voter")
    @Must("remember")
    void remembers() {
        begin(200, List.of(300, 0, 200), 10);
        expectVoter(0, UNKNOWN, 1_000, "Nothing is known about its log yet. Its time is that at which the epoch began.");
        expectVoter(200, UNKNOWN, 1_000, "The leader is a voter, too. It calls stored() for its own disk.");
        requested(300, LARGE);
        stored(300, 7);
        expectVoter(300, 7, LARGE, "stored() changes only the offset. It does so also before epochStartOffset.");
        requested(300, LARGE + 1);
        expectVoter(300, 7, LARGE + 1, "requested() changes only the time.");
        expectVoter(0, UNKNOWN, 1_000, "Each voter has values of its own.");
        stored(300, 0);
        expectVoter(300, 0, LARGE + 1, "The last report counts, even if it is lower: this node has a new, empty disk.");
    }

    @Test
    @DisplayName("a node that is no voter does not count")
    @Must("remember")
    void strangers() {
        begin(1, List.of(1, 2, 3), 10);
        stored(1, 20);
        stored(2, 12);
        expectCommitted(12, "Node 3 has not reported yet, so it counts as having nothing. Two of three have reached 12.");
        for (int stranger : List.of(7, 8)) {
            stored(stranger, 20);
            requested(stranger, 5_000);
        }
        expectCommitted(12, "Of the voters, two have reached 12. Nodes 7 and 8 do not vote, so their copies protect nothing.");
        expectMajority(4_000, false, "Nodes 7 and 8 are no voters.");
    }

    @Test
    @DisplayName("a record is committed when two of three voters have it")
    @Must("majority")
    void ofThree() {
        begin(1, List.of(1, 2, 3), 10);
        expectCommitted(UNKNOWN, "No voter has reported anything yet.");
        stored(1, 20);
        stored(1, 20);
        expectCommitted(UNKNOWN, "One of three is no majority. Voters that have not reported yet count as having nothing.");
        stored(3, 15);
        expectCommitted(15, "Two of three have everything before 15. Do not wait for node 2: it may be dead.");
        stored(2, 18);
        expectCommitted(18, "Nodes 1 and 2 have everything before 18.");
        stored(2, 25);
        expectCommitted(20, "Node 2 is faster than the leader's own disk. Only one disk has the records from 20 on.");
        stored(3, 25);
        expectCommitted(25, "Nodes 2 and 3 are a majority. The leader counts like any other voter.");
    }

    @Test
    @DisplayName("a majority is more than half of any number of voters")
    @Must("majority")
    void ofAnySize() {
        for (int size = 1; size <= 5; size++) {
            var ids = List.of(300, 0, 200, 7, 5).subList(0, size);
            begin(300, ids, LARGE);
            for (int i = 0; i < size; i++) {
                stored(ids.get(i), LARGE * (9 - i));
                expectCommitted(i < size / 2 ? UNKNOWN : LARGE * (9 - size / 2),
                    "More than half of %d voters are %d. Offsets and their differences need a long."
                        .formatted(size, size / 2 + 1));
            }
        }
    }

    @Test
    @DisplayName("the high watermark never decreases")
    @Must("majority")
    void neverBack() {
        begin(1, List.of(1, 2, 3), 10);
        stored(1, 20);
        stored(2, 20);
        expectCommitted(20, "Two voters with the same offset are two voters.");
        stored(2, 0);
        expectCommitted(20, "Node 2 has lost its disk. But the records were applied, and that cannot be undone.");
        stored(3, 15);
        expectCommitted(20, "The records before 20 were applied, and that cannot be undone.");
        stored(3, 30);
        stored(3, 0);
        stored(1, 30);
        expectCommitted(20, "Node 3 has lost its disk, too. Only its last report counts.");
    }

    @Test
    @DisplayName("nothing is committed until a majority has the first record of this epoch")
    @Must("epoch")
    void ownEpoch() {
        begin(1, List.of(1, 2, 3), 10);
        stored(1, 14);
        stored(2, 8);
        expectCommitted(UNKNOWN, "A majority has only records of older epochs. Another leader can still replace them.");
        stored(2, 10);
        expectCommitted(UNKNOWN, "An end is exclusive: a log that ends at 10 does not have the record at offset 10.");
        stored(2, 11);
        expectCommitted(11, "Now a majority has the first record of this epoch. That commits all records before it, too.");
    }

    @Test
    @DisplayName("three nodes agree after random elections, fetches and snapshots")
    @Must("epoch")
    void randomMoves() {
        Stories.check(RandomMoves.RUNS, new RandomMoves());
    }

    @Test
    @DisplayName("the leader notices when no majority sends requests any more")
    @Must("alone")
    void cutOff() {
        begin(200, List.of(300, 0, 200), 10);
        expectMajority(900, true, "The epoch has just begun. That counts as a request of each voter, so they have time.");
        expectMajority(2_000, false, "No follower has sent a request since then.");
        requested(0, 3_000);
        expectMajority(2_000, true, "The leader and node 0 are two of three. The leader always counts, without any request.");
        expectMajority(3_000, true, "A request exactly at sinceMs counts.");
        expectMajority(3_001, false, "The last request is older than that.");
        begin(1, List.of(1, 2, 3, 4), 10);
        requested(2, 3_000);
        requested(2, 3_100);
        expectMajority(2_000, false, "The leader and node 2 are only half of four.");
        requested(4, 3_200);
        expectMajority(2_000, true, "Three of four are a majority.");
    }

    private void begin(int leader, List<Integer> voters, long epochStartOffset) {
        calls.clear();
        calls.add("new LeaderState(%d, %s, %d, 1000)".formatted(leader, voters, epochStartOffset));
        state = new LeaderState(leader, voters, epochStartOffset, 1_000);
    }

    private void stored(int node, long endOffset) {
        calls.add("stored(%d, %d)".formatted(node, endOffset));
        state.stored(node, endOffset);
    }

    private void requested(int node, long nowMs) {
        calls.add("requested(%d, %d)".formatted(node, nowMs));
        state.requested(node, nowMs);
    }

    private void expectVoter(int id, long endOffset, long lastRequestMs, String suspicion) {
        expect("voter(" + id + ")" + history(), state.voter(id)).toBe(new LeaderState.Voter(endOffset, lastRequestMs), suspicion);
    }

    private void expectCommitted(long offset, String suspicion) {
        expect("highWatermark()" + history(), inWords(state.highWatermark())).toBe(inWords(offset), suspicion);
    }

    private void expectMajority(long sinceMs, boolean expected, String suspicion) {
        expect("hasMajoritySince(" + sinceMs + ")" + history(), state.hasMajoritySince(sinceMs)).toBe(expected, suspicion);
    }

    private String history() {
        return " after " + String.join(", ", calls);
    }

    private static String inWords(long offset) {
        return offset == UNKNOWN ? "UNKNOWN" : Long.toString(offset);
    }

    @RandomCheck
    void randomCalls() {
        RandomCalls.compare(LeaderStateCalls.class);
    }
}
