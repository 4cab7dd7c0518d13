package minibroker.metrics;

import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import minibroker.log.AppendDecision;
import minibroker.log.AppendOrigin;
import minibroker.log.DerivedState;
import minibroker.log.DerivedStateFactory;
import minibroker.metadata.LeaderListener;
import minibroker.metadata.LocalJournal;
import minibroker.metadata.MetadataImage.Topic;
import minibroker.record.BatchHeader;
import minibroker.runtime.Clock;
import minibroker.runtime.Storage;
import org.apache.kafka.common.TopicIdPartition;

/**
 * Counts the records and bytes that this broker appends as a leader, the bytes that it sends, and the requests for both: for each
 * topic, and for all together. Bytes are those of the stored batches, so they are counted after compression. Loop thread only.
 * Kafka: {@code BrokerTopicStats}.
 */
public final class TopicMetrics implements DerivedStateFactory, LeaderListener {
    private static final String PREFIX = "kafka.server:type=BrokerTopicMetrics,name=";

    private final Clock clock;
    private final Traffic total;
    private final Meter toFollowers;
    private final Map<String, Traffic> byTopic = new TreeMap<>();

    /** What is counted, by Kafka's names. A request counts once for each of its partitions. */
    enum Kind {
        MESSAGES_IN("MessagesIn"), BYTES_IN("BytesIn"), BYTES_OUT("BytesOut"),
        PRODUCES("TotalProduceRequests"), FAILED_PRODUCES("FailedProduceRequests"),
        FETCHES("TotalFetchRequests"), FAILED_FETCHES("FailedFetchRequests");

        private final String metric;

        Kind(String name) {
            this.metric = PREFIX + name + "PerSec";
        }
    }

    private static final class Traffic {
        private final Map<Kind, Meter> meters = new EnumMap<>(Kind.class);
        private final Set<Integer> ledPartitions = new TreeSet<>();

        Traffic(long nowNanos) {
            for (var kind : Kind.values()) {
                meters.put(kind, new Meter(nowNanos));
            }
        }

        void count(Kind kind, long amount) {
            meters.get(kind).mark(amount);
        }

        void appended(BatchHeader batch) {
            count(Kind.MESSAGES_IN, batch.nextOffset() - batch.baseOffset());
            count(Kind.BYTES_IN, batch.sizeInBytes());
        }

        void addTo(Metrics.Copy copy, String moreKeys) {
            meters.forEach((kind, meter) -> copy.meter(kind.metric + moreKeys, meter));
        }
    }

    public TopicMetrics(Clock clock) {
        this.clock = clock;
        this.total = new Traffic(clock.nanos());
        this.toFollowers = new Meter(clock.nanos());
    }

    /** As in Kafka, a topic is shown only while this broker leads one of its partitions. */
    public void addTo(Metrics.Copy copy) {
        total.addTo(copy, "");
        copy.meter(PREFIX + "ReplicationBytesOutPerSec", toFollowers);
        byTopic.forEach((topic, traffic) -> {
            if (!traffic.ledPartitions.isEmpty()) {
                traffic.addTo(copy, ",topic=" + topic);
            }
        });
    }

    @Override
    public List<DerivedState> create(TopicIdPartition partition, Storage storage, String directory) {
        if (partition.equals(LocalJournal.PARTITION)) {
            return List.of();
        }
        return List.of(new AppendCounter(trafficOf(partition)));
    }

    private Traffic trafficOf(TopicIdPartition partition) {
        return byTopic.computeIfAbsent(partition.topic(), topic -> new Traffic(clock.nanos()));
    }

    @Override
    public void leading(TopicIdPartition partition, int leaderEpoch) {
        trafficOf(partition).ledPartitions.add(partition.partition());
    }

    @Override
    public void gone(TopicIdPartition partition) {
        trafficOf(partition).ledPartitions.remove(partition.partition());
    }

    @Override
    public void topicDeleted(Topic topic) {
        byTopic.remove(topic.name());
    }

    /** A topic of which this broker has never had a replica counts only in the total, because clients can send any name. */
    /** Counts records that a later layer has sent in a response of its own. */
    public void sentToConsumer(String topic, long bytes) {
        count(topic, Kind.BYTES_OUT, bytes);
    }

    void count(String topic, Kind kind, long amount) {
        total.count(kind, amount);
        var traffic = byTopic.get(topic);
        if (traffic != null) {
            traffic.count(kind, amount);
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
