package minibroker.idempotence;

import static minibroker.idempotence.SeveralLogs.DAY_MS;
import static minibroker.idempotence.SeveralLogs.ONE_SEGMENT;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.LongStream;
import minibroker.log.AppendResult;
import minibroker.log.AppendResult.Appended;
import minibroker.log.AppendResult.Duplicate;
import minibroker.log.AppendResult.Refused;
import minibroker.simulator.Simulation;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The number of producers that a broker remembers")
class ProducerLimitTest {
    private static final int LIMIT = 16;
    private static final int FULL = ProducerLimit.REFUSING_FACTOR * LIMIT;

    private final Simulation simulation = new Simulation(1);
    private final SeveralLogs broker = new SeveralLogs(simulation, "broker", LIMIT, ONE_SEGMENT).start("readings", "alarms");

    @Test
    @DisplayName("is bounded, however many ids a client invents, and in however many logs")
    void isBounded() {
        for (int producer = 0; producer < 10_000; producer++) {
            broker.send(producer % 2 == 0 ? "readings" : "alarms", producer, 0);
        }
        assertThat(broker.remembered("readings").size() + broker.remembered("alarms").size()).isEqualTo(FULL);
    }

    @Test
    @DisplayName("keeps a producer for as long as it may retry, and refuses new ones meanwhile if the heap is full")
    void keepsRetryingProducers() {
        broker.send("readings", 7, 0);
        flood(100);
        simulation.runFor(299_000);

        assertThat(errorOf(broker.send("readings", 8, 0)).exception()).isInstanceOf(RetriableException.class);
        assertThat(broker.send("readings", 7, 0)).isInstanceOf(Duplicate.class);
        assertThat(broker.start("alarms", "readings").send("readings", 7, 0)).isInstanceOf(Duplicate.class);
        assertThat(broker.send("readings", 7, 1)).as("a known producer goes on").isInstanceOf(Appended.class);

        simulation.runFor(12_000);
        assertThat(broker.send("readings", 8, 0)).isInstanceOf(Appended.class);
    }

    @Test
    @DisplayName("grows for three deployments in a row, and shrinks again when they can't retry any more")
    void deployments() {
        LongStream.range(0, FULL).forEach(id -> assertThat(broker.send("readings", id, 0)).isInstanceOf(Appended.class));
        assertThat(broker.send("readings", 0, 0)).isInstanceOf(Duplicate.class);
        assertThat(broker.warnings).isEmpty();

        simulation.runFor(ProducerLimit.RETRY_MS);
        broker.send("readings", 100, 0);

        assertThat(broker.remembered("readings")).hasSize(LIMIT);
    }

    @Test
    @DisplayName("never makes a coordinator wait, nor forgets a retrying producer for it")
    void coordinatorsDoNotWait() {
        broker.send("readings", 7, 0);
        flood(100);

        LongStream.range(0, LIMIT).forEach(id -> assertThat(broker.commit("readings", 50 + id)).isInstanceOf(Appended.class));

        assertThat(broker.send("readings", 7, 0)).isInstanceOf(Duplicate.class);
    }

    @Test
    @DisplayName("is bounded on a follower of a larger broker, too")
    void followersAreBounded() {
        var leader = new SeveralLogs(simulation, "leader", 1_000, ONE_SEGMENT).start("alarms");
        LongStream.range(0, 100).forEach(producer -> leader.send("alarms", producer, 0));

        broker.catchUpWith(leader, "alarms");

        assertThat(broker.remembered("alarms")).hasSize(4 * LIMIT).contains(99L);
    }

    @Test
    @DisplayName("keeps the order of refused batches even if there are too many to remember them all")
    void keepsTheOrderInAFlood() {
        flood(FULL);
        broker.send("readings", 7, 0);
        simulation.runFor(ProducerLimit.RETRY_MS - 2 * PostponedBatches.MAX_REMEMBERED);
        flood(FULL + PostponedBatches.MAX_REMEMBERED);
        simulation.runFor(PostponedBatches.MAX_REMEMBERED);

        assertThat(errorOf(broker.send("readings", 7, 1)).exception()).isInstanceOf(RetriableException.class);
        assertThat(broker.send("readings", 7, 0)).isInstanceOf(Appended.class);
        assertThat(broker.send("readings", 7, 1)).isInstanceOf(Appended.class);
    }

    @Test
    @DisplayName("does not include producers whose batches were truncated, that have expired, or whose topic was deleted")
    void countsOnlyWhatIsRemembered() {
        broker.send("readings", 1, 0);
        simulation.runFor(2 * DAY_MS);
        broker.send("readings", 2, 0);
        broker.send("readings", 3, 0);
        broker.removeLastBatch("readings");
        openTransactions("alarms", LIMIT - 1);
        broker.delete("alarms");

        LongStream.range(1, LIMIT).forEach(other -> broker.send("readings", 100 + other, 0));

        assertThat(broker.remembered("readings")).hasSize(LIMIT).contains(2L).doesNotContain(1L, 3L);
        assertThat(broker.warnings).isEmpty();
    }

    @Test
    @DisplayName("is named in a warning if a producer is forgotten before it has expired, at most once a minute")
    void warns() {
        LongStream.range(0, LIMIT).forEach(producer -> broker.send("readings", producer, 0));
        simulation.runFor(ProducerLimit.RETRY_MS);
        LongStream.range(100, 105).forEach(producer -> broker.send("readings", producer, 0));
        assertThat(broker.warnings).singleElement().asString().contains("limit of 16 producers", "readings-0 forgets producer 0");

        simulation.runFor(60_000);
        broker.send("readings", 1_000, 0);

        assertThat(broker.warnings).hasSize(2).last().asString().endsWith("since the start: 6");
    }

    @Test
    @DisplayName("causes no warning if a start forgets producers that have expired")
    void isSilentAboutExpiredProducers() {
        LongStream.range(0, LIMIT).forEach(producer -> broker.send("readings", producer, 0));
        simulation.runFor(2 * DAY_MS);
        LongStream.range(100, 110).forEach(producer -> broker.send("alarms", producer, 0));

        broker.start("alarms", "readings");

        assertThat(broker.remembered("alarms")).hasSize(10);
        assertThat(broker.warnings).isEmpty();
    }

    @Test
    @DisplayName("makes a new producer retry while open transactions fill it")
    void refusesNewProducers() {
        openTransactions("alarms", FULL);

        assertThat(errorOf(broker.send("readings", 7, 0)).exception()).isInstanceOf(RetriableException.class);
        assertThat(errorOf(broker.sendInTransaction("readings", 8, 0)).exception()).isInstanceOf(RetriableException.class);
        assertThat(broker.warnings).singleElement().asString().contains("limit of 48 producers", "refuses the new producer 7");
        assertThat(broker.sendInTransaction("alarms", 1_000, 1)).as("an open transaction goes on").isInstanceOf(Appended.class);

        assertThat(broker.commit("alarms", 1_000)).isInstanceOf(Appended.class);
        simulation.runFor(ProducerLimit.RETRY_MS);
        assertThat(broker.send("readings", 7, 0)).isInstanceOf(Appended.class);
        assertThat(broker.send("readings", 7, 0)).isInstanceOf(Duplicate.class);
    }

    @Test
    @DisplayName("does not let the second batch of a producer overtake the first one, which was refused")
    void keepsTheOrderOfRefusedBatches() {
        openTransactions("alarms", FULL);
        broker.send("readings", 7, 0);
        broker.commit("alarms", 1_000);
        simulation.runFor(ProducerLimit.RETRY_MS);

        assertThat(errorOf(broker.send("readings", 7, 1))).isEqualTo(Errors.OUT_OF_ORDER_SEQUENCE_NUMBER);
        assertThat(broker.send("readings", 7, 0)).isInstanceOf(Appended.class);
        assertThat(broker.send("readings", 7, 1)).isInstanceOf(Appended.class);
    }

    @Test
    @DisplayName("keeps that order for a batch that another layer has postponed, but only until the log knows the producer")
    void keepsTheOrderOfPostponedBatches() {
        broker.postponed("readings", 7, 3);
        assertThat(errorOf(broker.sendInTransaction("readings", 7, 4))).isEqualTo(Errors.OUT_OF_ORDER_SEQUENCE_NUMBER);
        assertThat(broker.sendInTransaction("readings", 7, 3)).isInstanceOf(Appended.class);

        broker.postponed("readings", 7, 3);

        assertThat(broker.sendInTransaction("readings", 7, 4)).isInstanceOf(Appended.class);
    }

    @Test
    @DisplayName("is exceeded by a follower and a replay, because they must accept every open transaction of the leader")
    void followersAcceptEverything() {
        var leader = new SeveralLogs(simulation, "leader", 1_000, ONE_SEGMENT).start("alarms");
        LongStream.range(0, 2 * FULL).forEach(producer -> leader.sendInTransaction("alarms", producer, 0));
        leader.send("alarms", 500, 0);

        broker.catchUpWith(leader, "alarms");
        assertThat(broker.remembered("alarms")).isEqualTo(leader.remembered("alarms"));
        assertThat(broker.start("alarms").remembered("alarms")).isEqualTo(leader.remembered("alarms"));
    }

    @Test
    @DisplayName("cannot be filled with batches that only have the largest timestamp, like an open transaction")
    void largestTimestamp() {
        LongStream.range(0, 2 * FULL).forEach(producer -> broker.send("readings", producer, 0, Long.MAX_VALUE));
        simulation.runFor(ProducerLimit.RETRY_MS);

        assertThat(broker.send("alarms", 100, 0)).isInstanceOf(Appended.class);
    }

    private void flood(int producers) {
        LongStream.range(0, producers).forEach(producer -> broker.send("alarms", 1_000 + producer, 0));
    }

    private void openTransactions(String topic, int count) {
        LongStream.range(0, count).forEach(producer -> broker.sendInTransaction(topic, 1_000 + producer, 0));
    }

    private static Errors errorOf(AppendResult result) {
        return result instanceof Refused refused ? refused.error() : Errors.NONE;
    }
}
