package minibroker.quorum;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.function.Consumer;
import minibroker.election.OffsetAndEpoch;

/** Forces as early as possible, and limits the high watermark to its own log, as the Raft paper does. */
public record FollowerRules(ReplicatedLog log, Consumer<OffsetAndEpoch> loadSnapshot) {
    public void follow(LogMatch match, ByteBuffer records, long highWatermark) throws IOException {
        if (match.kind() == LogMatch.Kind.SNAPSHOT) {
            loadSnapshot.accept(match.end());
        } else if (match.kind() == LogMatch.Kind.DIVERGING) {
            log.truncateTo(log.endOf(match.end().epoch()).orElseThrow().offset());
            log.truncateTo(match.end().offset());
        } else {
            log.replicate(records);
            log.force();
            log.commit(Math.min(highWatermark, log.end().offset()));
        }
    }

    public Optional<OffsetAndEpoch> nextFetch() {
        if (log.isForced()) {
            return Optional.of(log.end());
        }
        log.force();
        return Optional.empty();
    }
}
