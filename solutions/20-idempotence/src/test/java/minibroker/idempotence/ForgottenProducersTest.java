package minibroker.idempotence;

import static minibroker.idempotence.SeveralLogs.DAY_MS;
import static minibroker.idempotence.SeveralLogs.ONE_SEGMENT;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.LongStream;
import minibroker.log.AppendResult.Duplicate;
import minibroker.simulator.SeededRuns;
import minibroker.simulator.Simulation;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("Which producers a broker forgets")
class ForgottenProducersTest {
    private static final int LIMIT = 16;
    private static final int SMALL_SEGMENTS = 300;
    private static final long LIVE = 7;

    private final Simulation simulation = new Simulation(1);
    private SeveralLogs broker = broker("broker", ONE_SEGMENT);
    private long nextProducerId = 1_000;

    @Test
    @DisplayName("a start forgets the oldest producers, in whichever order it opens the logs")
    void start() {
        endedProducers("visits", 100, 0);
        LongStream.range(0, 10).forEach(producer -> broker.send("orders", producer, 0));

        assertThat(broker.start("orders", "visits").remembered("orders")).hasSize(10);
        assertThat(broker.start("visits", "orders").remembered("orders")).hasSize(10);
        assertThat(broker.send("orders", 0, 0)).isInstanceOf(Duplicate.class);
    }

    @Test
    @DisplayName("a follower that catches up forgets the oldest producers, although it copies their batches last")
    void follower() {
        endedProducers("visits", 100, 0);
        LongStream.range(0, 10).forEach(producer -> broker.send("orders", producer, 0));
        var follower = broker("follower", ONE_SEGMENT);

        follower.catchUpWith(broker, "orders", "visits");

        assertThat(follower.send("orders", 0, 0)).isInstanceOf(Duplicate.class);
    }

    @ParameterizedTest
    @ValueSource(ints = {ONE_SEGMENT, SMALL_SEGMENTS})
    @DisplayName("a producer is never forgotten while its transaction is open, and like any other afterwards")
    void openTransaction(int segmentBytes) {
        broker = broker("other", segmentBytes);
        broker.sendInTransaction("visits", LIVE, 0);
        simulation.runFor(2 * DAY_MS);
        endedProducers("visits", 100, 0);
        assertThat(broker.sendInTransaction("visits", LIVE, 0)).isInstanceOf(Duplicate.class);
        assertThat(broker.start("visits", "orders").sendInTransaction("visits", LIVE, 0)).isInstanceOf(Duplicate.class);

        broker.commit("visits", LIVE);
        endedProducers("visits", LIMIT, 0);

        assertThat(broker.remembered("visits")).doesNotContain(LIVE);
    }

    @Test
    @DisplayName("a transaction is open again if its marker is truncated, and is not if its first batch is")
    void truncatedTransactions() {
        broker.sendInTransaction("visits", 1, 0);
        broker.commit("visits", 1);
        broker.sendInTransaction("visits", 1, 1);
        broker.removeLastBatch("visits");
        broker.sendInTransaction("visits", LIVE, 0);
        broker.commit("visits", LIVE);
        broker.removeLastBatch("visits");

        endedProducers("visits", 100, 0);

        assertThat(broker.remembered("visits")).contains(LIVE).doesNotContain(1L);
    }

    @ParameterizedTest
    @ValueSource(longs = {-1_000 * DAY_MS, -3_000_000, 3_000_000, 1_000 * DAY_MS})
    @DisplayName("producers that have ended do not push out later ones, however wrong their timestamps were")
    void endedProducersWithWrongClocks(long skewMs) {
        endedProducers("visits", 100, skewMs);
        LongStream.range(0, 10).forEach(producer -> broker.send("orders", producer, 0));

        assertThat(broker.remembered("orders")).hasSize(10);
        assertThat(broker.start("orders", "visits").remembered("orders")).hasSize(10);
    }

    @ParameterizedTest
    @ValueSource(longs = {-1_000 * DAY_MS, -3_000_000, 3_000_000, 1_000 * DAY_MS})
    @DisplayName("of producers with wrong timestamps, the leader keeps all that are young, and a start the newest of each log")
    void liveProducersWithWrongClocks(long skewMs) {
        endedProducers("visits", 100, 0);
        LongStream.range(0, 10).forEach(producer -> broker.send("orders", producer, 0, broker.nowMs() + skewMs));

        assertThat(broker.remembered("orders")).hasSize(10);
        assertThat(broker.start("orders", "visits").remembered("orders")).contains(8L, 9L);
    }

    @Test
    @DisplayName("a producer with old timestamps does not expire while it writes, on the leader and on a follower")
    void oldTimestampsDoNotExpire() {
        var follower = broker("follower", ONE_SEGMENT);
        simulation.runFor(ProducerState.EXPIRATION_CHECK_INTERVAL_MS);
        broker.send("orders", LIVE, 0, 0);
        follower.catchUpWith(broker, "orders");
        assertThat(broker.send("orders", LIVE, 0, 0)).isInstanceOf(Duplicate.class);
        assertThat(follower.send("orders", LIVE, 0, 0)).isInstanceOf(Duplicate.class);

        simulation.runFor(DAY_MS);
        endedProducers("orders", 1, 0);

        assertThat(broker.remembered("orders")).doesNotContain(LIVE);
        assertThat(broker.send("orders", LIVE, 0, 0)).isNotInstanceOf(Duplicate.class);
    }

    @Test
    @DisplayName("compaction need not keep the last batch of an expired producer, also if no other producer has written since")
    void expiredForCompaction() {
        broker.send("orders", LIVE, 0);
        broker.sendInTransaction("orders", 8, 0);
        assertThat(broker.neededBatches("orders")).containsExactlyInAnyOrder(0L, 1L);

        simulation.runFor(DAY_MS);

        assertThat(broker.neededBatches("orders")).containsExactly(1L);
    }

    @Test
    @DisplayName("tools do not see an expired producer, even if no other producer has written since")
    void expiredForTools() {
        broker.send("orders", LIVE, 0);
        broker.sendInTransaction("orders", 8, 0);

        simulation.runFor(DAY_MS);

        assertThat(broker.remembered("orders")).containsExactly(8L);
    }

    @Test
    @DisplayName("only the last three snapshots are kept, and a truncation before them still finds the producers")
    void snapshots() {
        broker = broker("other", SMALL_SEGMENTS);
        broker.send("visits", LIVE, 0);
        LongStream.range(0, 60).forEach(sequence -> broker.send("visits", 8, (int) sequence));
        assertThat(broker.files("visits", ".producers")).hasSize(3);

        LongStream.range(0, 50).forEach(each -> broker.removeLastBatch("visits"));

        assertThat(broker.send("visits", LIVE, 0)).isInstanceOf(Duplicate.class);
        assertThat(broker.send("visits", 8, 9)).isInstanceOf(Duplicate.class);
    }

    @Test
    @Tag("long")
    @DisplayName("leader, follower and a start remember the same producers")
    void sameEverywhere() {
        SeededRuns.of("solutions/20-idempotence", ForgottenProducersTest.class).check(40, run -> {
            var segmentBytes = run.random().nextBoolean() ? ONE_SEGMENT : SMALL_SEGMENTS;
            var leader = new SeveralLogs(run.simulation(), "leader", LIMIT, segmentBytes).start("visits", "orders");
            var follower = new SeveralLogs(run.simulation(), "follower", LIMIT, segmentBytes).start("visits", "orders");
            writeAtRandom(leader, run);
            var expected = rememberedBy(leader);

            follower.catchUpWith(leader, "orders", "visits");

            assertThat(rememberedBy(follower)).as("the follower").isEqualTo(expected);
            assertThat(rememberedBy(leader.start("orders", "visits"))).as("after a start").isEqualTo(expected);
        });
    }

    /** Many producers write now and then. Two of them use transactions, which they leave open at the end. */
    private static void writeAtRandom(SeveralLogs leader, SeededRuns.Run run) {
        var sequences = new int[2][30];
        for (int step = 0; step < 150; step++) {
            var log = run.random().nextInt(2);
            var producer = run.random().nextInt(30);
            var topic = log == 0 ? "visits" : "orders";
            var sequence = sequences[log][producer]++;
            run.simulation().runFor(ProducerLimit.RETRY_MS);
            run.say("producer %d writes to %s: %s", producer, topic,
                    producer < 2 ? leader.sendInTransaction(topic, producer, sequence) : leader.send(topic, producer, sequence));
        }
    }

    private static List<List<Long>> rememberedBy(SeveralLogs broker) {
        return List.of(broker.remembered("visits"), broker.remembered("orders"));
    }

    private SeveralLogs broker(String name, int segmentBytes) {
        return new SeveralLogs(simulation, name, LIMIT, segmentBytes).start("visits", "orders");
    }

    private void endedProducers(String topic, int count, long skewMs) {
        for (int i = 0; i < count; i++) {
            broker.send(topic, nextProducerId++, 0, broker.nowMs() + skewMs);
            simulation.runFor(ProducerLimit.RETRY_MS);
        }
    }
}
