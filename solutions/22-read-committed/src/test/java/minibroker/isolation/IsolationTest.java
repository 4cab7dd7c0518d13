package minibroker.isolation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import minibroker.log.AbortedTransaction;
import minibroker.simulator.SeededRuns;
import minibroker.simulator.Simulation;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@DisplayName("A log with transactions")
class IsolationTest {
    private record Written(long producerId, int key, long offset) {}

    @Test
    @Tag("long")
    @DisplayName("shows exactly what is committed, through kills, truncations and compactions")
    void showsWhatIsCommitted() {
        SeededRuns.of("solutions/22-read-committed", IsolationTest.class).check(10, run -> {
            var log = TransactionalLog.compacted(run.simulation());
            var open = new ArrayList<Written>();
            var committed = new ArrayList<Written>();
            for (int step = 0; step < 200; step++) {
                writeOrEnd(log, run.random(), open, committed);
                log.replicate();
                run.simulation().runFor(run.random().nextInt(30));
                sometimesFail(log, run.random());

                var stable = open.isEmpty() ? log.offsets().highWatermark() : open.get(0).offset();
                assertThat(log.offsets().lastStableOffset()).isEqualTo(stable);
                assertThat(log.readCommitted()).isEqualTo(committed.stream().filter(each -> each.offset() < stable)
                        .collect(Collectors.toMap(Written::key, Written::offset, Math::max)));
            }
        });
    }

    private static void writeOrEnd(TransactionalLog log, SplittableRandom random, List<Written> open, List<Written> committed) {
        var producerId = random.nextInt(3);
        if (random.nextBoolean()) {
            var key = random.nextInt(12);
            open.add(new Written(producerId, key, log.write(producerId, key)));
        } else {
            var commit = random.nextBoolean();
            log.end(producerId, commit);
            open.stream().filter(each -> commit && each.producerId() == producerId).forEach(committed::add);
            open.removeIf(each -> each.producerId() == producerId);
        }
    }

    private static void sometimesFail(TransactionalLog log, SplittableRandom random) {
        if (random.nextInt(20) == 0) {
            log.killAndStart();
        } else if (random.nextInt(20) == 0) {
            log.end(random.nextInt(3), false);
            log.write(random.nextInt(3), 0);
            log.truncateToHighWatermark();
        }
    }

    @Test
    @DisplayName("holds back a transaction until its marker is replicated")
    void waitsForTheMarker() {
        var log = TransactionalLog.compacted(new Simulation(1));
        log.write(1, 0);
        log.replicate();
        log.end(1, true);
        assertThat(log.offsets().lastStableOffset()).isZero();
        log.replicate();
        assertThat(log.offsets().lastStableOffset()).isEqualTo(2);
    }

    @Test
    @DisplayName("forgets an aborted transaction when compaction has removed its records, and later its marker")
    void forgets() {
        var simulation = new Simulation(1);
        var log = TransactionalLog.compacted(simulation);
        log.write(1, 0);
        log.end(1, false);
        assertThat(log.aborted()).containsExactly(new AbortedTransaction(1, 0));
        for (int i = 0; i < 30; i++) {
            log.write(1, 1);
            log.end(1, true);
            log.replicate();
            simulation.runFor(100);
        }
        assertThat(log.aborted()).isEmpty();
        assertThat(log.readCommitted()).isEqualTo(Map.of(1, 60L));
    }

    @Test
    @DisplayName("holds back a committed transaction also if many aborts follow its marker before that is replicated")
    void waitsAcrossSnapshots() {
        var log = TransactionalLog.withSegmentsOf(1 << 20, new Simulation(1));
        log.write(1, 0);
        log.replicate();
        log.end(1, true);
        log.abortMany(2, 3 * IsolationState.ABORTS_PER_SNAPSHOT);
        assertThat(log.offsets().lastStableOffset()).isZero();
        log.replicateUpTo(1_001);
        assertThat(log.offsets().lastStableOffset()).isEqualTo(1_000);
        log.replicate();
        assertThat(log.offsets().lastStableOffset()).isEqualTo(log.offsets().logEndOffset());
    }
}
