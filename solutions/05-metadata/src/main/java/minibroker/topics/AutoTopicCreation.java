package minibroker.topics;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import minibroker.metadata.ClusterMetadata;
import minibroker.metadata.MetadataChange;
import minibroker.metadata.MetadataImage;
import minibroker.metadata.MetadataRecord;
import minibroker.wire.RequestGuard;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.InvalidReplicationFactorException;
import org.apache.kafka.common.errors.TopicExistsException;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopic;
import org.apache.kafka.common.protocol.Errors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Creates topics that a client uses before they exist. No request waits for this: the response says that the topic is unknown,
 * and the client finds it when it retries. Kafka: {@code AutoTopicCreationManager}.
 */
public final class AutoTopicCreation {
    private static final Logger log = LoggerFactory.getLogger(AutoTopicCreation.class);

    /** At most so many refusals are logged, one for each name, because clients repeat their request several times a second. */
    private static final int MOST_LOGGED = 100;
    /** Further topics are left to their client's retry, because all other changes of the metadata wait for these. */
    static final int MOST_UNDER_WAY = 1_000;

    private final ClusterMetadata metadata;
    private final TopicCreation creation;
    private final Map<String, String> replicationSettings;
    private final Set<String> underWay = new LinkedHashSet<>();
    private final Set<String> logged = new LinkedHashSet<>();

    /** @param replicationSettings for each internal topic, the name of the setting that has its replication factor */
    public AutoTopicCreation(ClusterMetadata metadata, TopicCreation creation, Map<String, String> replicationSettings) {
        this.replicationSettings = replicationSettings;
        this.metadata = metadata;
        this.creation = creation;
    }

    /**
     * Starts to create the topic with the broker's defaults, unless that is already in progress.
     *
     * @return the error that the client gets in the meantime
     */
    public Errors begin(String topicName) {
        var isImpossible = creation.whyNoFolder(metadata.image(), topicName).isPresent();
        var hasRoom = creation.hasRoomForDefaultTopic(metadata.image());
        if (underWay.size() < MOST_UNDER_WAY) {
            begin(new CreatableTopic().setName(topicName).setNumPartitions(-1).setReplicationFactor((short) -1));
        }
        if (isImpossible) {
            return Errors.INVALID_TOPIC_EXCEPTION;
        }
        return hasRoom ? Errors.UNKNOWN_TOPIC_OR_PARTITION : Errors.POLICY_VIOLATION;
    }

    /** The same for a topic with settings of its own, for example {@code __consumer_offsets}. */
    public void begin(CreatableTopic topic) {
        if (underWay.add(topic.name())) {
            metadata.change(step -> RequestGuard.attempt(step, failure -> failed(topic, failure)), image -> decide(image, topic));
        }
    }

    /** No request waits for the topic, so a failure ends only this attempt. The client's retry begins another one. */
    private void failed(CreatableTopic topic, Throwable failure) {
        underWay.remove(topic.name());
        if (mayLog(topic)) {
            log.error("cannot create topic {}, which a client uses", topic.name(), failure);
        }
    }

    private boolean mayLog(CreatableTopic topic) {
        return logged.size() < MOST_LOGGED && logged.add(topic.name());
    }

    private String advice(CreatableTopic topic, RuntimeException refusal) {
        var setting = replicationSettings.getOrDefault(topic.name(), "default.replication.factor");
        return refusal instanceof InvalidReplicationFactorException ? " Start more brokers, or lower " + setting : "";
    }

    private MetadataChange decide(MetadataImage image, CreatableTopic topic) {
        var records = new ArrayList<MetadataRecord>();
        try {
            records.addAll(Topic.isInternal(topic.name())
                    ? creation.decideWithoutLimit(image, topic) : creation.decide(image, topic));
        } catch (TopicExistsException e) {
            log.debug("another broker has created topic {} meanwhile", topic.name());
        } catch (ApiException | ConfigException e) {
            if (mayLog(topic)) {
                log.warn("cannot create topic {}, which a client uses: {}{}", topic.name(), e.getMessage(), advice(topic, e));
            }
        }
        return new MetadataChange(records, error -> {
            underWay.remove(topic.name());
            if (error != Errors.NONE) {
                log.warn("cannot create topic {}: {}", topic.name(), error);
            }
        });
    }
}
