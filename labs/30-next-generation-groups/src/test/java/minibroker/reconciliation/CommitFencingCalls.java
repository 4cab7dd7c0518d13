package minibroker.reconciliation;

import brokerfromscratch.testkit.random.From;
import brokerfromscratch.testkit.random.OneOf;
import brokerfromscratch.testkit.random.UpTo;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.kafka.common.protocol.Errors;

/** The random calls of step 3. A set of partitions is a text for {@link Examples#of}. */
public final class CommitFencingCalls {
    private final Map<Partition, Integer> ownedSince = new TreeMap<>();
    private final int memberEpoch;

    public CommitFencingCalls(@From(5) @UpTo(1_000_000) int memberEpoch) {
        this.memberEpoch = memberEpoch;
    }

    public void owns(@OneOf({"0", "1", "2", "a", "012"}) String partitions, @UpTo(4) int sinceEpochsAgo) {
        Examples.of(partitions).forEach(each -> ownedSince.put(each, memberEpoch - sinceEpochsAgo));
    }

    public Errors error(@From(-1) @UpTo(4) int epochsAgo, @OneOf({"0", "1", "01", "012", "a", "0a"}) String partitions) {
        return CommitFencing.error(memberEpoch, Collections.unmodifiableMap(ownedSince), memberEpoch - epochsAgo,
            List.copyOf(Examples.of(partitions)));
    }
}
