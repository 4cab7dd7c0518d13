package workbook.clients;

import static brokerfromscratch.testkit.check.Expect.expect;

import brokerfromscratch.testkit.check.CheckFailure;
import brokerfromscratch.testkit.check.Must;
import brokerfromscratch.testkit.check.RandomCheck;
import brokerfromscratch.testkit.check.Step;
import brokerfromscratch.testkit.random.RandomCalls;
import java.sql.SQLException;
import java.util.List;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@Step(3)
@DisplayName("Store the offset with the data")
class TotalsCheck {
    private static final ConsumerRecords<String, Reading> FIRST = SmallTopic.records("a1", "b1", "b2", "c1");
    private static final ConsumerRecords<String, Reading> SECOND = SmallTopic.records("a2", "a3", "b3");
    private static final String AFTER_BOTH = "{a=3, b=3, c=1}";

    private interface Attempt {
        void run(SmallDatabase database, int statement) throws SQLException;
    }

    /** Makes one attempt for each statement that the learner's code needs, in a database that has the first poll. */
    private static void forEachStatement(Attempt attempt) throws SQLException {
        var more = true;
        for (int statement = 1; more; statement++) {
            try (var database = new SmallDatabase()) {
                new Totals(database.connect()).store(FIRST);
                expectFirst(database);
                attempt.run(database, statement);
                more = database.interrupted() != null;
            }
        }
    }

    private static void expectFirst(SmallDatabase database) throws SQLException {
        expect("the totals that another connection sees", database.totals().toString()).toBe("{a=1, b=2, c=1}",
            "Count each record of each partition, also the one at offset 0, and commit at the end.");
    }

    /** Returns false if the database has failed. */
    private static boolean tryToStore(Totals totals) {
        try {
            totals.store(SECOND);
            return true;
        } catch (SQLException e) {
            return false;
        }
    }

    @Test
    @DisplayName("the database has the totals, and the next offset of each partition")
    @Must("together")
    void stores() throws SQLException {
        try (var database = new SmallDatabase()) {
            var totals = new Totals(database.connect());
            totals.store(FIRST);
            totals.store(ConsumerRecords.empty());
            expectFirst(database);
            expect("the offsets after the records at [0], [10, 14] and [5000000000]", database.offsets())
                .toBe(List.of(1L, 15L, 5_000_000_001L), "Store the offset of the last record plus 1. Offsets can have gaps.");
        }
    }

    @Test
    @DisplayName("totals and offsets agree, before whichever statement the program crashes")
    @Must("together")
    void crashes() throws SQLException {
        forEachStatement((database, statement) -> {
            try {
                new Totals(database.connect(statement, SmallDatabase::crash)).store(SECOND);
            } catch (Crash planned) {
                var offsets = database.offsets();
                var before = "{a=%d, b=%d, c=1}".formatted(offsets.get(0), offsets.get(1) > 15 ? 3 : 2);
                expect("the totals after a crash before " + database.interrupted(), database.totals().toString()).toBe(before,
                    "They do not fit the stored offsets " + offsets + ". Is there a commit between a count and its offset?");
            }
        });
    }

    @Test
    @DisplayName("the consumer continues at the offsets of the database, whatever the broker has")
    @Must("resume")
    void resumes() throws SQLException {
        try (var database = new SmallDatabase()) {
            var connection = database.connect();
            connection.writeOffset(SmallTopic.PARTITIONS.get(1), 15);
            connection.writeOffset(SmallTopic.PARTITIONS.get(2), 5_000_000_002L);
            connection.commit();
            var consumer = new SmallTopic().consumer();
            SmallTopic.PARTITIONS.forEach(partition -> consumer.seek(partition, 3));
            new Totals(database.connect()).resume(consumer, SmallTopic.PARTITIONS);
            expect("the positions", SmallTopic.PARTITIONS.stream().map(consumer::position).toList())
                .toBe(List.of(0L, 15L, 5_000_000_002L), "The stored offset is the next one to read. Seek to it in each "
                    + "partition, also if it is 0: the broker has the offset 3 from an earlier program.");
            try {
                connection.lockOffset(SmallTopic.PARTITIONS.get(1));
            } catch (SQLException e) {
                throw new CheckFailure("the offset after resume", "not locked", "locked", "Use readOffset if you write nothing.");
            }
        }
    }

    @Test
    @DisplayName("a slow consumer does not count what another one has counted in the meantime")
    @Must("once")
    void slowConsumer() throws SQLException {
        try (var database = new SmallDatabase()) {
            var slow = new Totals(database.connect());
            slow.store(FIRST);
            expectFirst(database);
            new Totals(database.connect()).store(SECOND);
            slow.store(SmallTopic.records("a2", "b3", "b4"));
            expect("the totals after one has stored a2, a3, b3, and then the other a2, b3, b4", database.totals().toString())
                .toBe("{a=3, b=4, c=1}", "Only b4 is new. Compare each record with the offset that the database has now.");
            expect("the offsets", database.offsets()).toBe(List.of(3L, 20L, 5_000_000_001L),
                "An offset must never go back, or the next consumer counts a3 again.");
        }
    }

    @Test
    @DisplayName("two consumers that store the same records at the same time count them once")
    @Must("once")
    void sameTime() throws SQLException {
        forEachStatement((database, statement) -> {
            var other = database.connect();
            new Totals(database.connect(statement, any -> {
                tryToStore(new Totals(other));
                other.close();
            })).store(SECOND);
            expect("the totals if another consumer stores before " + database.interrupted(), database.totals().toString())
                .toBe(AFTER_BOTH, "Both have read the same offset. Lock it when you read it. A commit ends the lock.");
        });
    }

    @Test
    @DisplayName("after any statement has failed, the same records can be stored again")
    @Must("rollback")
    void rollsBack() throws SQLException {
        forEachStatement((database, statement) -> {
            var totals = new Totals(database.connect(statement, any -> {
                throw new SQLException("the statement has timed out");
            }));
            expect("whether store has thrown", !tryToStore(totals)).toBe(database.interrupted() != null,
                "If you hide the SQLException, the caller polls again, and these records are never counted.");
            if (database.interrupted() != null) {
                totals.store(SECOND);
            }
            expect("the totals after a failure of " + database.interrupted() + " and a retry", database.totals().toString())
                .toBe(AFTER_BOTH, "An exception does not end a transaction. The retry has committed the first attempt, too.");
        });
    }

    @RandomCheck
    void randomCalls() {
        RandomCalls.compare(TotalsCalls.class, 4);
    }
}
