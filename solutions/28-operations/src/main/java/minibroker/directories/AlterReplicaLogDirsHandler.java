package minibroker.directories;

import java.util.List;
import java.util.TreeMap;
import minibroker.metadata.ClusterMetadata;
import minibroker.wire.ApiContext;
import minibroker.wire.ApiHandler;
import minibroker.wire.Responder;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.message.AlterReplicaLogDirsResponseData;
import org.apache.kafka.common.message.AlterReplicaLogDirsResponseData.AlterReplicaLogDirPartitionResult;
import org.apache.kafka.common.message.AlterReplicaLogDirsResponseData.AlterReplicaLogDirTopicResult;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AlterReplicaLogDirsRequest;
import org.apache.kafka.common.requests.AlterReplicaLogDirsResponse;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Handles AlterReplicaLogDirs: chooses the directory of a replica that this broker does not have yet. It moves no existing log,
 * and answers such a request with UNSUPPORTED_VERSION, the protocol's error for a feature that a broker does not have. The
 * response has no field for a message, so the broker logs what to do instead.
 */
public record AlterReplicaLogDirsHandler(ClusterMetadata metadata, LogPlacement logs) implements ApiHandler {
    private static final Logger LOG = LoggerFactory.getLogger(AlterReplicaLogDirsHandler.class);

    @Override
    public void handle(ApiContext context, AbstractRequest body, Responder responder) {
        var topics = new TreeMap<String, AlterReplicaLogDirTopicResult>();
        ((AlterReplicaLogDirsRequest) body).partitionDirs().forEach((partition, path) ->
                topics.computeIfAbsent(partition.topic(), name -> new AlterReplicaLogDirTopicResult().setTopicName(name))
                        .partitions().add(new AlterReplicaLogDirPartitionResult().setPartitionIndex(partition.partition())
                                .setErrorCode(answer(partition, logs.asConfigured(path)).code())));
        var response = new AlterReplicaLogDirsResponse(
                new AlterReplicaLogDirsResponseData().setResults(List.copyOf(topics.values())));
        if (response.errorCounts().containsKey(Errors.UNSUPPORTED_VERSION)) {
            LOG.warn("a running broker cannot move replicas between its directories. Stop it, and move their folders");
        }
        responder.reply(response);
    }

    private Errors answer(TopicPartition name, String path) {
        if (logs.offlineDirectories().contains(path)) {
            return Errors.KAFKA_STORAGE_ERROR;
        }
        var directory = logs.directories().stream().filter(each -> each.storage().location().equals(path)).findFirst();
        if (directory.isEmpty()) {
            return Errors.LOG_DIR_NOT_FOUND;
        }
        if (Topic.isValid(name.topic())) {
            logs.request(name, directory.get());
        }
        var partition = metadata.image().partition(name.topic(), name.partition()).filter(this::isHere).orElse(null);
        if (partition == null) {
            return Errors.REPLICA_NOT_AVAILABLE;                // kafka-reassign-partitions asks again until the replica is here
        }
        if (logs.isOffline(partition)) {
            return Errors.KAFKA_STORAGE_ERROR;
        }
        return logs.locationOf(partition).equals(path) ? Errors.NONE : Errors.UNSUPPORTED_VERSION;
    }

    private boolean isHere(TopicIdPartition partition) {
        return metadata.image().partition(partition).orElseThrow().replicas().contains(metadata.nodeId());
    }
}
