package ownbroker.checks.lab37;

import brokerfromscratch.testkit.outside.Brokers;
import brokerfromscratch.testkit.outside.Caller;
import brokerfromscratch.testkit.outside.OnBrokers;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.utils.Utils;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import ownbroker.checks.DataFiles;
import ownbroker.checks.Requests;
import ownbroker.checks.Topic;

/** Only {@code ./lab check 37 --challenge} runs these checks. */
@OnBrokers(value = 3, needsSteadyLeader = true)
@DisplayName("Lab 37, the challenge: A cluster that refuses readings from the future")
class FutureReadingChallenge {
    private static final String REFUSED = "the reading from the future";

    @Test
    @DisplayName("refuses a record that is more than an hour ahead, and keeps it off every disk")
    void future(Brokers brokers, Caller caller) {
        var readings = Topic.create(brokers, caller, "readings", 1);
        var batch = MemoryRecords.withRecords(Compression.NONE, dated(0, "now"), dated(70, REFUSED), dated(0, "now again"));

        caller.expectError("the error for a batch whose second record is 70 minutes ahead",
            caller.ask(Requests.produce("readings", 0, batch)), Errors.INVALID_TIMESTAMP,
            "A search by time would find this record for as long as its date lies ahead.");

        var allowed = MemoryRecords.withRecords(Compression.NONE, dated(-24 * 60, "yesterday"), dated(50, "a little ahead"));
        caller.expect("the offset of a batch with records from yesterday and from 50 minutes ahead", readings.write(0, allowed),
            0L, "The refused batch must not use up offsets.");
        var holders = brokers.awake().stream().filter(node -> DataFiles.contain(REFUSED, brokers.data(node))).toList();
        caller.expect("the nodes that have the refused record in their files", holders, List.of(),
            "A node that replays it tomorrow would find its time acceptable and store it, and the nodes' offsets would differ.");
    }

    private static SimpleRecord dated(int minutesAhead, String value) {
        return new SimpleRecord(Instant.now().plus(Duration.ofMinutes(minutesAhead)).toEpochMilli(), Utils.utf8(value));
    }
}
