package minibroker.reconciliation;

import static brokerfromscratch.testkit.check.Expect.expect;
import static minibroker.reconciliation.Examples.NOTHING;
import static minibroker.reconciliation.Examples.NO_REPORT;
import static minibroker.reconciliation.Examples.both;
import static minibroker.reconciliation.Examples.owns;
import static minibroker.reconciliation.Examples.readings;
import static minibroker.reconciliation.Examples.warnings;

import brokerfromscratch.testkit.check.Must;
import brokerfromscratch.testkit.check.RandomCheck;
import brokerfromscratch.testkit.check.Step;
import brokerfromscratch.testkit.random.RandomCalls;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@Step(1)
@DisplayName("Move one member")
class ReconcilerCheck {
    private static final Assignment STABLE = new Assignment(5, readings(0, 1, 2), NOTHING);
    private static final Assignment REVOKING = new Assignment(5, readings(0), readings(1, 2));

    @Test
    @DisplayName("a member is told to give up what is not in its target, and remains its owner")
    @Must("give-up")
    void givesUp() {
        var next = next(STABLE, new Target(6, readings(0)), owns(readings(0, 1, 2)), NOTHING);

        expect("assigned, for a member with 0 1 2 and the target 0", next.assigned()).toBe(readings(0),
                "The response has only the assigned partitions. The member gives up those that are missing in it.");
        expect("revoking", next.revoking()).toBe(readings(1, 2),
                "The member still reads 1 and 2. If they are in neither set, the next heartbeat of another member takes them.");
    }

    @Test
    @DisplayName("the same happens if its heartbeat has no report")
    @Must("give-up")
    void givesUpWithoutReport() {
        var current = new Assignment(5, both(readings(0, 1), warnings(0, 1)), NOTHING);
        var next = next(current, new Target(9, both(readings(0), warnings(1))), NO_REPORT, NOTHING);

        expect("revoking, after a heartbeat without a report", next.revoking()).toBe(both(readings(1), warnings(0)),
                "No report means that nothing has changed. It does not mean that the member owns nothing.");
    }

    @Test
    @DisplayName("a member that must give up a partition keeps its epoch, and gets nothing new")
    @Must("give-up")
    void keepsItsEpoch() {
        var next = next(STABLE, new Target(6, readings(0, 1, 3)), NO_REPORT, NOTHING);

        expect("the epoch of a member that must give up 2", next.epoch()).toBe(5,
                "Epoch 6 would say that it has nothing that the target of epoch 6 gives to others. But it still has 2.");
        expect("assigned, for a member with 0 1 2 and the target 0 1 3", next.assigned()).toBe(readings(0, 1),
                "3 is free, but it belongs to epoch 6. The member receives it together with that epoch.");
    }

    @Test
    @DisplayName("nothing changes until the member reports that it has given up all of them")
    @Must("wait")
    void waits() {
        var target = new Target(6, readings(0, 3));
        expect("the assignment after the report 0 1 2", next(REVOKING, target, owns(readings(0, 1, 2)), NOTHING)).toBe(REVOKING,
                "The member has not given up 1 and 2 yet. They are in current.revoking(), not in current.assigned().");
        expect("the assignment after the report 0 2", next(REVOKING, target, owns(readings(0, 2)), NOTHING)).toBe(REVOKING,
                "The member has given up 1, but it still reads 2. One partition is enough to wait.");
        expect("the assignment after a heartbeat without a report", next(REVOKING, target, NO_REPORT, NOTHING)).toBe(REVOKING,
                "A busy consumer sends heartbeats from another thread. No report means that it still has 1 and 2.");
    }

    @Test
    @DisplayName("a newer target does not end that wait")
    @Must("wait")
    void waitsWhateverTheTarget() {
        expect("the assignment if the target is empty now", next(REVOKING, new Target(7, NOTHING), NO_REPORT, NOTHING))
                .toBe(REVOKING, "The member is still busy with 1 and 2. If a new set replaces them, they have no owner.");
        expect("the assignment if the target has 1 and 2 again", next(REVOKING, new Target(8, readings(0, 1, 2)), NO_REPORT,
                NOTHING)).toBe(REVOKING, "The member is in the middle of giving them up. Let it finish, and then assign them.");
    }

    @Test
    @DisplayName("a member that has given them up goes on to its newest target")
    @Must("receive")
    void goesOn() {
        expect("the assignment after the report 0", next(REVOKING, new Target(8, readings(0, 2, 3)), owns(readings(0)), NOTHING))
                .toBe(new Assignment(8, readings(0, 2, 3), NOTHING),
                        "1 and 2 are given up, and 2 and 3 are free. The epoch is that of the target, which can be far ahead.");
    }

    @Test
    @DisplayName("a member that has given them up may have to give up more")
    @Must("give-up")
    void givesUpMore() {
        expect("the assignment after the report 0", next(REVOKING, new Target(7, readings(3)), owns(readings(0)), NOTHING))
                .toBe(new Assignment(5, NOTHING, readings(0)),
                        "The target has changed during the wait, and 0 is not in it any more. The member still reads 0.");
    }

    @Test
    @DisplayName("a new member gets the epoch and the free partitions, and does not wait for the others")
    @Must("receive")
    void receivesWhatIsFree() {
        var target = new Target(6, both(readings(2, 5), warnings(2)));
        var next = next(Assignment.NONE, target, owns(NOTHING), readings(5));

        expect("assigned, while another member owns readings-5", next.assigned()).toSatisfy(
                !next.assigned().containsAll(readings(5)), "a set without readings-5",
                "The other member still reads it. A target says who gets a partition in the end, not who may read it now.");
        expect("the assignment", next).toBe(new Assignment(6, both(readings(2), warnings(2)), NOTHING),
                "The member need not wait for its whole target. If it does, one slow member holds up the others again.");
    }

    @Test
    @DisplayName("a member that has the epoch already gets the rest when it is free")
    @Must("receive")
    void receivesTheRest() {
        var waiting = new Assignment(6, readings(2), NOTHING);
        var target = new Target(6, readings(2, 5));

        expect("the assignment while 5 has another owner", next(waiting, target, NO_REPORT, readings(5))).toBe(waiting,
                "The member has nothing to give up, and nothing is free.");
        expect("the assignment when 5 is free", next(waiting, target, NO_REPORT, NOTHING))
                .toBe(new Assignment(6, readings(2, 5), NOTHING),
                        "Equal epochs do not mean that the member is done. It got the epoch before all partitions were free.");
    }

    @Test
    @DisplayName("a member need not give up what it has never begun to read")
    @Must("never-had")
    void neverHad() {
        expect("the assignment of a member that was told 0 1 2, reports 0 1, and has the target 0 1",
                next(STABLE, new Target(6, readings(0, 1)), owns(readings(0, 1)), NOTHING))
                .toBe(new Assignment(6, readings(0, 1), NOTHING),
                        "The response with 2 was lost. To this member, 0 1 is no change, so it would never send another report.");
        expect("the assignment of a member that joins again, with an empty report",
                next(STABLE, new Target(6, readings(0, 3)), owns(NOTHING), NOTHING))
                .toBe(new Assignment(6, readings(0, 3), NOTHING),
                        "An empty report is a report: the member owns nothing. It needs all of its target, also 0.");
    }

    private static Assignment next(Assignment current, Target target, Optional<Set<Partition>> reported,
            Set<Partition> ownedByOthers) {
        return Reconciler.next(current, target, reported, ownedByOthers::contains);
    }

    @RandomCheck
    void randomCalls() {
        RandomCalls.compare(ReconcilerCalls.class, 60);
    }
}
