package minibroker.transaction;

import brokerfromscratch.testkit.random.From;
import brokerfromscratch.testkit.random.UpTo;
import java.util.Optional;
import minibroker.offset.CoordinatorRecord.OffsetCommit;
import minibroker.offset.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;

/** The random calls of step 3. The four producers have the ids from {@code firstId} on. */
public final class PendingCommitsCalls {
    private final PendingCommits commits = new PendingCommits();
    private final long firstId;

    public PendingCommitsCalls(@From(0) long firstId) {
        this.firstId = firstId;
    }

    public void add(@UpTo(3) int producer, @From(0) long offset) {
        commits.add(firstId + producer,
            new OffsetCommit("monitors", new TopicPartition("readings", 0), new OffsetAndMetadata(offset, -1, "", 0)));
    }

    public Optional<Long> end(@UpTo(3) int producer, boolean isCommit) {
        return commits.end(firstId + producer, isCommit).map(commit -> commit.value().offset());
    }

    @Override
    public String toString() {
        return "isEmpty() is " + commits.isEmpty();
    }
}
