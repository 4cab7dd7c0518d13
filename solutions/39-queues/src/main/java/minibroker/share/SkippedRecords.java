package minibroker.share;

import java.util.LinkedHashMap;
import java.util.Map;
import minibroker.group.CoordinatorEvents;
import minibroker.runtime.EventLoop;
import org.apache.kafka.common.TopicPartition;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs the records of one {@link SharePartition} that are archived although no worker has accepted or rejected them. */
final class SkippedRecords {
    private static final Logger LOG = LoggerFactory.getLogger(SkippedRecords.class);
    private static final int LINES_PER_SECOND = 20;

    /** So many of the records from {@code first} to before {@code end}. */
    private record Some(long first, long end, long count) {
        Some and(Some more) {
            return new Some(Math.min(first, more.first), Math.max(end, more.end), count + more.count);
        }
    }

    private final EventLoop loop;
    private final String groupId;
    private final TopicPartition partition;
    private final Map<String, Some> waiting = new LinkedHashMap<>();                 // by reason
    private int linesThisSecond;

    SkippedRecords(EventLoop loop, String groupId, TopicPartition partition) {
        this.loop = loop;
        this.groupId = groupId;
        this.partition = partition;
    }

    void deleted(long first, long end, long count) {
        add(new Some(first, end, count), "retention or DeleteRecords has deleted them");
    }

    void compacted(long first, long end, long count) {
        add(new Some(first, end, count), "compaction has removed them");
    }

    void failed(long first, long end, long count) {
        add(new Some(first, end, count), "they have reached share.delivery.count.limit");
    }

    /** A reason may apply to every record, so what exceeds the lines of one second is summarised at its end. */
    private void add(Some skipped, String reason) {
        if (skipped.count == 0) {
            return;
        }
        if (linesThisSecond++ == 0) {
            loop.schedule(1_000, () -> {
                waiting.forEach(this::log);
                waiting.clear();
                linesThisSecond = 0;
            });
        }
        if (linesThisSecond <= LINES_PER_SECOND) {
            log(reason, skipped);
        } else {
            waiting.merge(reason, skipped, Some::and);
        }
    }

    private void log(String reason, Some skipped) {
        LOG.warn("share group {} skips {} of the records at offsets {} to {} of {}, because {}",
                CoordinatorEvents.printable(groupId), skipped.count, skipped.first, skipped.end - 1, partition, reason);
    }
}
