package minibroker.controller;

import static brokerfromscratch.testkit.check.Expect.expect;

import brokerfromscratch.testkit.check.Expect;
import brokerfromscratch.testkit.check.Must;
import brokerfromscratch.testkit.check.RandomCheck;
import brokerfromscratch.testkit.check.Step;
import brokerfromscratch.testkit.random.RandomCalls;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import minibroker.metadata.Candidates;
import minibroker.metadata.LogEnd;
import minibroker.metadata.MetadataRecord.PartitionRecord;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@Step(4)
@DisplayName("Step 4: Survive a power cut")
class EligibilityCheck {
    private static final List<Integer> REPLICAS = List.of(300, 2, 1, 0);
    private static final int NOBODY = LeaderElection.NOBODY;

    private List<Integer> isr = REPLICAS;
    private Candidates candidates = Candidates.NONE;
    private final Map<Integer, LogEnd> logEnds = new TreeMap<>();

    @Test
    @DisplayName("a replica is eligible if nothing can be committed without it")
    @Must("lists")
    void leaving() {
        change(2, 300, 2, 1).ifGot(lists(List.of(0), List.of()), "a replica is eligible although enough others go on without it.")
            .toBe(Candidates.NONE, "Three replicas commit records that 0 does not get.");
        change(2, 300, 2).toBe(Candidates.NONE, "Two replicas are enough to commit records that 1 does not get.");
        change(2, 300).ifGot(lists(List.of(0, 1, 2), List.of()), "replicas that have left earlier are eligible, too.")
            .toBe(lists(List.of(2), List.of()), "Nothing was committed after 2 left. 0 and 1 have missed records.");
    }

    @Test
    @DisplayName("the lists stay until enough replicas are in sync")
    @Must("lists")
    void returning() {
        change(3, 300, 2).toBe(lists(List.of(0, 1), List.of()), "0 and 1 left together, and nothing has been committed since.");
        change(3, 300).ifGot(lists(List.of(2), List.of()), "those that were eligible before are forgotten.")
            .toBe(lists(List.of(0, 1, 2), List.of()), "Nothing is committed with fewer than 3, so 0, 1 and 2 have everything.");
        candidates = lists(List.of(0), List.of(1, 2));
        change(3, 300, 1).toBe(lists(List.of(0), List.of(2)), "1 has caught up, but two replicas are too few.");
        change(3, 0).toBe(lists(List.of(1, 300), List.of(2)), "300 and 1 have failed, and 0 was elected.");
        change(3, 0, 1, 300).toBe(Candidates.NONE, "Records are committed again, and 2 does not get them.");
    }

    @Test
    @DisplayName("a replica that has crashed is no longer eligible, but it is remembered")
    @Must("crash")
    void crashing() {
        isr = List.of(300);
        candidates = lists(List.of(1, 2), List.of());
        crash(2).ifGot(lists(List.of(1), List.of()), "a replica that has crashed is forgotten, although it may have everything.")
            .toBe(lists(List.of(1), List.of(2)), "2 had all committed records, and may have lost some.");
        crash(300).toBe(lists(List.of(1), List.of(2, 300)), "300 was in sync, and may have lost records.");
        crash(2).toBe(lists(List.of(1), List.of(2, 300)), "A second crash of 2 changes nothing.");
        crash(0).toBe(lists(List.of(1), List.of(2, 300)), "0 had missed committed records before its crash.");
    }

    @Test
    @DisplayName("an eligible replica leads as soon as it is available")
    @Must("certain")
    void eligible() {
        isr = List.of(0);
        candidates = lists(List.of(1, 2), List.of(300));
        leader(300, 2, 1).toBe(2, "1 and 2 have all committed records, and 2 comes first in replicas().");
        leader(300, 1).toBe(1, "1 is the only available replica certain to have all committed records.");
    }

    @Test
    @DisplayName("a replica that has crashed does not lead while another one may have more")
    @Must("certain")
    void waiting() {
        isr = List.of();
        candidates = lists(List.of(1), List.of(2, 300));
        logEnds.putAll(Map.of(2, new LogEnd(4, 90), 300, new LogEnd(4, 90)));
        leader(300, 2, 0).toBe(NOBODY, "1 is certain to have all committed records, so the partition waits for it.");
        isr = List.of(1);
        candidates = lists(List.of(), List.of(2, 300));
        leader(300, 2, 0).toBe(NOBODY, "1 is in sync and has not crashed, so the partition waits for it.");
    }

    @Test
    @DisplayName("if all have crashed, the partition waits for all reports, and the most recent log leads")
    @Must("compare")
    void comparing() {
        isr = List.of();
        candidates = lists(List.of(), List.of(1, 2, 300));
        logEnds.putAll(Map.of(1, new LogEnd(4, 1L << 32), 2, new LogEnd(4, 90)));
        leader(300, 2, 1, 0).ifGot(1, "the logs are compared before all of them are known.")
            .toBe(NOBODY, "300 has not reported yet, and may be the only one with all records.");
        logEnds.put(300, new LogEnd(-1, 0));
        leader(300, 2, 1, 0).toBe(1, "1 and 2 have records of the same epoch, and 1 has more.");
        leader(300, 2, 0).toBe(NOBODY, "1 has the most recent log, so the partition waits for it.");
        logEnds.put(2, new LogEnd(5, 90));
        leader(300, 2, 1, 0).ifGot(1, "the longest log leads, whatever its epoch.")
            .toBe(2, "The leader of epoch 5 had all committed records. What 1 has beyond them was never committed.");
        logEnds.put(1, new LogEnd(5, 90));
        leader(300, 1, 0).toBe(1, "1 has the same log as 2, so the partition need not wait for 2.");
    }

    private Expect<Candidates> change(int minInSyncReplicas, Integer... next) {
        var what = "afterChange(%s, %d) %s".formatted(List.of(next), minInSyncReplicas, state());
        candidates = sorted(eligibility().afterChange(List.of(next), minInSyncReplicas));
        isr = List.of(next);
        return expect(what, candidates);
    }

    private Expect<Candidates> crash(int broker) {
        var what = "afterCrash(%d) %s".formatted(broker, state());
        candidates = sorted(eligibility().afterCrash(broker));
        isr = isr.stream().filter(id -> id != broker).toList();
        return expect(what, candidates);
    }

    private Expect<Integer> leader(Integer... available) {
        return expect("the leader among the available brokers %s %s, and the reports %s".formatted(List.of(available), state(),
            logEnds), eligibility().leader(List.of(available)::contains, Map.copyOf(logEnds)));
    }

    private Eligibility eligibility() {
        return new Eligibility(new PartitionRecord(new Uuid(1, 5), 2, REPLICAS, isr, NOBODY, 5, 11), candidates);
    }

    private String state() {
        return "with replicas %s, isr %s and %s".formatted(REPLICAS, isr, candidates);
    }

    private static Candidates lists(List<Integer> eligible, List<Integer> lastKnown) {
        return new Candidates(eligible, lastKnown);
    }

    /** The order of both lists is free. */
    static Candidates sorted(Candidates lists) {
        return lists(lists.eligible().stream().sorted().toList(), lists.lastKnown().stream().sorted().toList());
    }

    @RandomCheck
    void randomCalls() {
        RandomCalls.compare(EligibilityCalls.class, 150);
    }
}
