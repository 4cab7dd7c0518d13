package brokerfromscratch.console;

import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.ApiVersions;
import org.apache.kafka.clients.ClientUtils;
import org.apache.kafka.clients.KafkaClient;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.clients.producer.internals.ProducerInterceptors;
import org.apache.kafka.clients.producer.internals.ProducerMetadata;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.internals.ClusterResourceListeners;
import org.apache.kafka.common.requests.MetadataRequest;
import org.apache.kafka.common.requests.MetadataResponse;
import org.apache.kafka.common.serialization.Serializer;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.common.utils.internals.LogContext;

/**
 * Ties a producer to one topic. An ordinary producer asks for metadata as soon as its topic is deleted, and that request creates
 * the topic again. Unlike a consumer, it has no setting against that. This one's requests create nothing, and it ignores a
 * successor with the same name.
 */
final class OneTopicMetadata extends ProducerMetadata {
    private final Cluster.TopicId topic;

    private OneTopicMetadata(Cluster.TopicId topic, ProducerConfig config) {
        super(config.getLong("retry.backoff.ms"), config.getLong("retry.backoff.max.ms"), config.getLong("metadata.max.age.ms"),
            config.getLong("metadata.max.idle.ms"), new LogContext(), new ClusterResourceListeners());
        this.topic = topic;
    }

    /** Only a constructor that isn't public takes the metadata. The settings must name the serializers. */
    @SuppressWarnings("unchecked")
    static KafkaProducer<String, String> producer(Cluster.TopicId topic, Map<String, Object> settings) {
        var config = new ProducerConfig(settings);
        var metadata = new OneTopicMetadata(topic, config);
        ClientUtils.maybeBootstrapMetadataSynchronously(config, config.getList("bootstrap.servers"), metadata);
        try {
            var constructor = KafkaProducer.class.getDeclaredConstructor(ProducerConfig.class, Serializer.class, Serializer.class,
                ProducerMetadata.class, KafkaClient.class, ProducerInterceptors.class, ApiVersions.class, Time.class);
            constructor.setAccessible(true);
            return constructor.newInstance(config, null, null, metadata, null, null, new ApiVersions(), Time.SYSTEM);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("cannot create a producer", e.getCause() == null ? e : e.getCause());
        }
    }

    @Override
    public synchronized MetadataRequest.Builder newMetadataRequestBuilder() {
        return new MetadataRequest.Builder(List.of(topic.name()), false);
    }

    @Override
    public synchronized MetadataRequest.Builder newMetadataRequestBuilderForNewTopics() {
        return newMetadataRequestBuilder();
    }

    @Override
    public synchronized void update(int requestVersion, MetadataResponse response, boolean isPartial, long nowMs) {
        var isOtherCluster = response.clusterId() != null && !response.clusterId().equals(topic.clusterId());
        var isOtherTopic = response.topicMetadata().stream().map(MetadataResponse.TopicMetadata::topicId)
            .anyMatch(id -> !id.equals(Uuid.ZERO_UUID) && !id.equals(topic.id()));
        if (isOtherCluster || isOtherTopic) {
            failedUpdate(nowMs);
        } else {
            super.update(requestVersion, response, isPartial, nowMs);
        }
    }
}
