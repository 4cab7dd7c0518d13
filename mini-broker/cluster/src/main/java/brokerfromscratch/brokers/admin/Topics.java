package brokerfromscratch.brokers.admin;

import static brokerfromscratch.brokers.admin.DirectRequests.TIMEOUT;
import static brokerfromscratch.brokers.admin.DirectRequests.await;

import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.message.AlterPartitionReassignmentsRequestData;
import org.apache.kafka.common.message.AlterPartitionReassignmentsRequestData.ReassignablePartition;
import org.apache.kafka.common.message.AlterPartitionReassignmentsRequestData.ReassignableTopic;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopic;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopicConfig;
import org.apache.kafka.common.message.ElectLeadersRequestData;
import org.apache.kafka.common.message.ElectLeadersRequestData.TopicPartitions;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataRequestData.MetadataRequestTopic;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponsePartition;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.CreateTopicsResponse;

/** Creates topics, and finds and moves their leaders. */
public final class Topics {
    private static final int METADATA_VERSION = 12;
    private static final int CREATE_VERSION = 7;
    private static final int REASSIGN_VERSION = 0;
    private static final int ELECT_VERSION = 2;

    private final DirectRequests brokers;

    public Topics(DirectRequests brokers) {
        this.brokers = brokers;
    }

    /** Waits until each broker knows that all are ready. Before that, it rejects topics with a replica on each of them. */
    public void awaitAllBrokers() {
        for (var id : brokers.ids()) {
            await("broker " + id + " does not see all others",
                () -> Optional.of(metadata(id, List.of())).filter(view -> view.brokers().size() == brokers.ids().size()));
        }
    }

    public void create(String name, int partitions, Map<String, String> settings) {
        var topic = new CreatableTopic().setName(name).setNumPartitions(partitions).setReplicationFactor((short) -1);
        settings.forEach((key, value) -> topic.configs().add(new CreatableTopicConfig().setName(key).setValue(value)));
        var request = new CreateTopicsRequestData().setTimeoutMs((int) TIMEOUT.toMillis());
        request.topics().add(topic);
        try {
            var response = (CreateTopicsResponse) brokers.askAny(CREATE_VERSION, request);
            var result = response.data().topics().find(name);
            if (result.errorCode() != Errors.NONE.code()) {
                throw new IllegalArgumentException("the topic \"%s\" cannot be created: %s (%s)"
                    .formatted(name, result.errorMessage(), Errors.forCode(result.errorCode()).name()));
            }
        } catch (IOException e) {
            throw new IllegalStateException("the topic \"" + name + "\" cannot be created, because the broker does not answer. "
                + "Is it cut off?", e);
        }
        for (var id : brokers.working()) {
            await("broker " + id + " does not know the topic " + name, () -> Optional.of(partitions(id, name))
                .filter(all -> !all.isEmpty() && all.stream().allMatch(partition -> partition.leaderId() >= 0)));
        }
    }

    /** A broker that is cut off has an old view, so the answer with the highest leader epoch counts. */
    public int leader(String topic, int index) {
        return await(topic + "-" + index + " has no leader that runs", () -> {
            MetadataResponsePartition newest = null;
            for (var id : brokers.working()) {
                for (var each : partitions(id, topic)) {
                    var isNewer = newest == null || each.leaderEpoch() > newest.leaderEpoch();
                    newest = each.partitionIndex() == index && isNewer ? each : newest;
                }
            }
            if (newest == null) {
                throw new IllegalArgumentException("there is no topic \"" + topic + "\" with a partition " + index);
            }
            return Optional.of(newest.leaderId()).filter(brokers.working()::contains);
        });
    }

    /** Kafka elects only the first replica on request, so this changes their order first. */
    public void moveLeader(String topic, int index, int brokerId) {
        var old = leader(topic, index);
        await("broker " + old + " does not reorder the replicas of " + topic + "-" + index, () -> {
            var replicas = partition(old, topic, index).replicaNodes();
            var wanted = Stream.concat(Stream.of(brokerId), replicas.stream()).distinct().limit(replicas.size()).toList();
            var move = new ReassignablePartition().setPartitionIndex(index).setReplicas(wanted);
            var response = brokers.ask(old, REASSIGN_VERSION, new AlterPartitionReassignmentsRequestData()
                .setTopics(List.of(new ReassignableTopic().setName(topic).setPartitions(List.of(move)))));
            return Optional.of(DirectRequests.withoutErrors(response));
        });
        var election = new ElectLeadersRequestData().setElectionType(ElectionType.PREFERRED.value);
        election.topicPartitions().add(new TopicPartitions().setTopic(topic).setPartitions(List.of(index)));
        for (var id : brokers.working()) {
            await("broker " + id + " does not see broker " + brokerId + " lead " + topic + "-" + index, () -> {
                if (partition(id, topic, index).leaderId() == brokerId) {
                    return Optional.of(brokerId);
                }
                brokers.ask(brokerId, ELECT_VERSION, election);         // fails until the new leader is in sync
                return Optional.empty();
            });
        }
    }

    /** Returns the partitions of a topic by their numbers, as one broker sees them; none if there is no such topic. */
    public List<MetadataResponsePartition> partitions(int brokerId, String topic) throws IOException {
        return metadata(brokerId, List.of(new MetadataRequestTopic().setName(topic))).topics().stream()
            .flatMap(each -> each.partitions().stream()).sorted(Comparator.comparing(each -> each.partitionIndex())).toList();
    }

    /** Returns the names of all topics but Kafka's own. */
    public List<String> names(int brokerId) throws IOException {
        return metadata(brokerId, null).topics().stream().filter(topic -> !topic.isInternal()).map(topic -> topic.name())
            .sorted().toList();
    }

    private MetadataResponsePartition partition(int brokerId, String topic, int index) throws IOException {
        return partitions(brokerId, topic).stream().filter(each -> each.partitionIndex() == index).findFirst()
            .orElseThrow(() -> new IOException("broker " + brokerId + " does not know " + topic + "-" + index));
    }

    /** @param topics null for all */
    private MetadataResponseData metadata(int brokerId, List<MetadataRequestTopic> topics) throws IOException {
        var request = new MetadataRequestData().setAllowAutoTopicCreation(false).setTopics(topics);
        return (MetadataResponseData) brokers.ask(brokerId, METADATA_VERSION, request).data();
    }
}
