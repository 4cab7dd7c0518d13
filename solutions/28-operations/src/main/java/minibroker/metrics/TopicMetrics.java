package minibroker.metrics;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import minibroker.log.AppendDecision;
import minibroker.log.AppendOrigin;
import minibroker.log.DerivedState;
import minibroker.log.DerivedStateFactory;
import minibroker.metadata.LocalJournal;
import minibroker.metadata.MetadataImage.Topic;
import minibroker.metadata.PartitionListener;
import minibroker.record.BatchHeader;
import minibroker.runtime.Clock;
import minibroker.runtime.Storage;
import org.apache.kafka.common.TopicIdPartition;

/**
 * Counts the records and bytes that this broker appends as a leader, and the bytes that it sends: for each topic, and for all
 * together. Bytes are those of the stored batches, so they are counted after compression. Loop thread only. Kafka:
 * {@code BrokerTopicStats}.
 */
public final class TopicMetrics implements DerivedStateFactory, PartitionListener {
    private static final String PREFIX = "kafka.server:type=BrokerTopicMetrics,name=";

    private final Clock clock;
    private final Traffic total;
    private final Meter toFollowers;
    private final Map<String, Traffic> byTopic = new TreeMap<>();

    private record Traffic(Meter messagesIn, Meter bytesIn, Meter bytesOut) {
        Traffic(long nowNanos) {
            this(new Meter(nowNanos), new Meter(nowNanos), new Meter(nowNanos));
        }

        void appended(BatchHeader batch) {
            messagesIn.mark(batch.nextOffset() - batch.baseOffset());
            bytesIn.mark(batch.sizeInBytes());
        }

        void addTo(Metrics.Copy copy, String moreKeys) {
            copy.meter(PREFIX + "MessagesInPerSec" + moreKeys, messagesIn);
            copy.meter(PREFIX + "BytesInPerSec" + moreKeys, bytesIn);
            copy.meter(PREFIX + "BytesOutPerSec" + moreKeys, bytesOut);
        }
    }

    public TopicMetrics(Clock clock) {
        this.clock = clock;
        this.total = new Traffic(clock.nanos());
        this.toFollowers = new Meter(clock.nanos());
    }

    public void addTo(Metrics.Copy copy) {
        total.addTo(copy, "");
        copy.meter(PREFIX + "ReplicationBytesOutPerSec", toFollowers);
        byTopic.forEach((topic, traffic) -> traffic.addTo(copy, ",topic=" + topic));
    }

    @Override
    public List<DerivedState> create(TopicIdPartition partition, Storage storage, String directory) {
        if (partition.equals(LocalJournal.PARTITION)) {
            return List.of();
        }
        return List.of(new AppendCounter(byTopic.computeIfAbsent(partition.topic(), topic -> new Traffic(clock.nanos()))));
    }

    @Override
    public void topicDeleted(Topic topic) {
        byTopic.remove(topic.name());
    }

    void sentToConsumer(String topic, long bytes) {
        total.bytesOut().mark(bytes);
        var traffic = byTopic.get(topic);
        if (traffic != null) {
            traffic.bytesOut().mark(bytes);
        }
    }

    void sentToFollower(long bytes) {
        toFollowers.mark(bytes);
    }

    /** Only a leader asks {@code admit}, so this does not count what a follower copies or a start reads again. */
    private final class AppendCounter implements DerivedState {
        private final Traffic ofTopic;
        private long admittedEndOffset;
        private int admittedEpoch;

        AppendCounter(Traffic ofTopic) {
            this.ofTopic = ofTopic;
        }

        @Override
        public AppendDecision admit(BatchHeader batch, AppendOrigin origin) {
            admittedEndOffset = batch.nextOffset();
            admittedEpoch = batch.partitionLeaderEpoch();
            return AppendDecision.ACCEPT;
        }

        @Override
        public void appended(BatchHeader batch, long segmentBaseOffset, int position) {
            if (batch.nextOffset() <= admittedEndOffset && batch.partitionLeaderEpoch() == admittedEpoch) {
                ofTopic.appended(batch);
                total.appended(batch);
            }
        }

        @Override
        public void truncatedTo(long endOffset) {
            admittedEndOffset = 0;
        }

        /** Needs no replay. */
        @Override
        public long savedUpTo(long logEndOffset) {
            return logEndOffset;
        }
    }
}
