package minibroker.fetch;

import brokerfromscratch.testkit.random.From;
import minibroker.log.LogOffsets;

/** The random calls of step 2. */
public final class RoleCalls {
    /** The other offsets follow the log start offset at these distances. */
    public long bound(FetchRole role, @From(0) long logStartOffset, @From(0) long stable, @From(0) long open,
            @From(0) long uncommitted) {
        var highWatermark = logStartOffset + stable + open;
        return role.bound(new LogOffsets(logStartOffset, logStartOffset + stable, highWatermark, highWatermark + uncommitted));
    }
}
