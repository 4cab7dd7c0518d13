package minibroker.reconciliation;

import brokerfromscratch.testkit.random.From;
import brokerfromscratch.testkit.random.OneOf;
import brokerfromscratch.testkit.random.UpTo;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.kafka.common.protocol.Errors;

/** The random calls of step 3. A set of partitions is a text such as "02". */
public final class CommitFencingCalls {
    private final Map<Partition, Integer> ownedSince = new TreeMap<>();
    private final int memberEpoch;

    public CommitFencingCalls(@From(5) @UpTo(1_000_000) int memberEpoch) {
        this.memberEpoch = memberEpoch;
    }

    public void owns(@UpTo(2) int partition, @UpTo(4) int sinceEpochsAgo) {
        Examples.readings(partition).forEach(each -> ownedSince.put(each, memberEpoch - sinceEpochsAgo));
    }

    public Errors error(@From(-1) @UpTo(4) int epochsAgo, @OneOf({"0", "1", "01", "012"}) String partitions) {
        return CommitFencing.error(memberEpoch, Collections.unmodifiableMap(ownedSince), memberEpoch - epochsAgo,
            List.copyOf(Examples.of(partitions)));
    }
}
