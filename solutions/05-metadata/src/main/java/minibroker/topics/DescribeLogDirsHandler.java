package minibroker.topics;

import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import minibroker.log.LogDirectory;
import minibroker.log.Logs;
import minibroker.metadata.LocalJournal;
import minibroker.wire.ApiContext;
import minibroker.wire.ApiHandler;
import minibroker.wire.Responder;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.message.DescribeLogDirsResponseData;
import org.apache.kafka.common.message.DescribeLogDirsResponseData.DescribeLogDirsPartition;
import org.apache.kafka.common.message.DescribeLogDirsResponseData.DescribeLogDirsResult;
import org.apache.kafka.common.message.DescribeLogDirsResponseData.DescribeLogDirsTopic;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.DescribeLogDirsRequest;
import org.apache.kafka.common.requests.DescribeLogDirsResponse;
import org.apache.kafka.common.resource.ResourceType;

/**
 * Handles DescribeLogDirs, which returns the size of each partition in each data directory, and the free space. The offset lag is
 * always 0, because no partition is ever being moved from one directory to another.
 *
 * <p>While a partition is offline because of a disk error, the directory has the error KAFKA_STORAGE_ERROR. Kafka does not list
 * its partitions then. We do, because they can still be read, and because the sizes help to find the cause. A directory
 * that has failed as a whole has only the error.
 */
public final class DescribeLogDirsHandler implements ApiHandler {
    private final Logs logs;
    private final Set<TopicIdPartition> offline;

    /** @param offline partitions that are offline because of a disk error; the set may change later */
    public DescribeLogDirsHandler(Logs logs, Set<TopicIdPartition> offline) {
        this.logs = logs;
        this.offline = offline;
    }

    @Override
    public void handle(ApiContext context, AbstractRequest body, Responder reply) {
        var data = new DescribeLogDirsResponseData();
        if (context.allows(AclOperation.DESCRIBE, ResourceType.CLUSTER, AuthorizedOperations.CLUSTER_NAME)) {
            logs.directories().forEach(directory -> data.results().add(describe(directory, (DescribeLogDirsRequest) body)));
            logs.offlineDirectories().forEach(location -> data.results().add(
                    new DescribeLogDirsResult().setLogDir(location).setErrorCode(Errors.KAFKA_STORAGE_ERROR.code())));
        } else {
            data.setErrorCode(Errors.CLUSTER_AUTHORIZATION_FAILED.code());
        }
        reply.reply(new DescribeLogDirsResponse(data));
    }

    private DescribeLogDirsResult describe(LogDirectory directory, DescribeLogDirsRequest request) {
        var hasOffline = offline.stream().map(logs::locationOf).anyMatch(directory.storage().location()::equals);
        var error = hasOffline ? Errors.KAFKA_STORAGE_ERROR : Errors.NONE;
        var result = new DescribeLogDirsResult().setLogDir(directory.storage().location()).setErrorCode(error.code());
        try {
            return result
                    .setTopics(topics(directory, request))
                    .setTotalBytes(directory.storage().totalBytes())
                    .setUsableBytes(directory.storage().usableBytes());
        } catch (IOException e) {
            return result.setTopics(List.of()).setErrorCode(Errors.KAFKA_STORAGE_ERROR.code());
        }
    }

    private List<DescribeLogDirsTopic> topics(LogDirectory directory, DescribeLogDirsRequest request) {
        Map<String, DescribeLogDirsTopic> topics = new LinkedHashMap<>();
        var isRequested = requested(request);
        for (var log : directory.logs()) {
            if (!log.partition().equals(LocalJournal.PARTITION) && isRequested.test(log.partition().topicPartition())) {
                topics.computeIfAbsent(log.partition().topic(), name -> new DescribeLogDirsTopic().setName(name))
                        .partitions().add(new DescribeLogDirsPartition()
                                .setPartitionIndex(log.partition().partition())
                                .setPartitionSize(log.sizeBytes()));
            }
        }
        return List.copyOf(topics.values());
    }

    private static Predicate<TopicPartition> requested(DescribeLogDirsRequest request) {
        if (request.isAllTopicPartitions()) {
            return partition -> true;
        }
        var named = new LinkedHashSet<TopicPartition>();
        request.data().topics().forEach(topic -> topic.partitions().forEach(
                number -> named.add(new TopicPartition(topic.topic(), number))));
        return named::contains;
    }
}
