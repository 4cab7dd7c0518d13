package minibroker.produce;

import brokerfromscratch.testkit.random.From;
import brokerfromscratch.testkit.random.OneOf;
import brokerfromscratch.testkit.random.UpTo;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.kafka.common.protocol.Errors;

/** The random calls of step 1. One object is one request, and {@link #toString} is what its producer has received. */
public final class ResultsCalls {
    private final List<String> received = new ArrayList<>();
    private final ProduceResults results;
    private final int partitions;
    private int added;

    public ResultsCalls(@From(1) @UpTo(300) int partitions, @From(-1) @UpTo(1) int acks) {
        this.partitions = partitions;
        this.results = ResultsCheck.request(partitions, acks, received);
    }

    /** Adds the results of the next partitions, as far as the request has them. They belong to two topics in turn. */
    public void stored(@From(1) @UpTo(300) int count, @From(0) long offset) {
        IntStream.range(0, count).forEach(i -> add(AppendOutcome.appended(offset, -1, 0)));
    }

    /** Adds an error for the next partition. */
    public void failed(@OneOf({"INVALID_RECORD", "NOT_LEADER_OR_FOLLOWER", "REQUEST_TIMED_OUT"}) String error) {
        add(AppendOutcome.of(Errors.valueOf(error)));
    }

    private void add(AppendOutcome result) {
        if (added < partitions) {
            results.add(ResultsCheck.partition(added % 2 == 0 ? "readings" : "alarms", added++ / 2), result);
        }
    }

    @Override
    public String toString() {
        return "the producer has received " + received;
    }
}
