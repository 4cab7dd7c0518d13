package brokerfromscratch.testkit.outside;

import static brokerfromscratch.testkit.check.Expect.expect;

import brokerfromscratch.testkit.check.CheckFailure;
import brokerfromscratch.testkit.story.RequestWords;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.message.DescribeQuorumResponseData;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.FindCoordinatorResponseData;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.message.SyncGroupResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.requests.AbstractResponse;

/** Rules that each response of each correct broker obeys, whichever client has asked. A client does not report a breach. */
final class ResponseValidator {
    private static final Set<ApiKeys> OF_GROUPS = EnumSet.of(ApiKeys.JOIN_GROUP, ApiKeys.SYNC_GROUP, ApiKeys.HEARTBEAT,
        ApiKeys.LEAVE_GROUP, ApiKeys.OFFSET_COMMIT, ApiKeys.OFFSET_FETCH);
    private static final int FIRST_VERSION_WITH_TOPIC_IDS = 13;

    private final Map<Integer, Integer> advertisedPorts;
    private final Map<Integer, Integer> leaderByTerm = new HashMap<>();

    /** @param advertisedPorts by node */
    ResponseValidator(Map<Integer, Integer> advertisedPorts) {
        this.advertisedPorts = advertisedPorts;
    }

    /** Throws a {@link CheckFailure} if this response is wrong. */
    void judge(Exchange exchange, AbstractResponse response) {
        var data = response.data();
        if (data instanceof ApiVersionsResponseData versions) {
            versions(versions, exchange.header.apiVersion());
        } else if (data instanceof MetadataResponseData metadata) {
            metadata(metadata, exchange.header.apiVersion());
        } else if (data instanceof FindCoordinatorResponseData find && find.errorCode() == 0 && find.coordinators().isEmpty()) {
            address(find.nodeId(), find.host(), find.port());
        } else if (data instanceof ProduceResponseData produce) {
            produce((ProduceRequestData) exchange.request, produce, exchange.header.apiVersion());
        } else if (data instanceof FetchResponseData fetch) {
            fetch((FetchRequestData) exchange.request, fetch);
        } else if (data instanceof DescribeQuorumResponseData quorum) {
            quorum.topics().forEach(topic -> topic.partitions().forEach(this::quorum));
        } else if (OF_GROUPS.contains(exchange.api())) {
            group(exchange, response);
        }
    }

    private static void versions(ApiVersionsResponseData response, short asked) {
        var own = response.apiKeys().find(ApiKeys.API_VERSIONS.id);
        if (response.errorCode() == Errors.UNSUPPORTED_VERSION.code() && own != null && own.maxVersion() >= asked) {
            throw new CheckFailure("the error for ApiVersions in version " + asked, "NONE", "UNSUPPORTED_VERSION",
                "The same response offers ApiVersions up to version %d. A client asks again in that one, and so for ever."
                    .formatted(own.maxVersion()));
        }
    }

    private void metadata(MetadataResponseData metadata, short version) {
        metadata.brokers().forEach(broker -> address(broker.nodeId(), broker.host(), broker.port()));
        if (advertisedPorts.size() == 1 && !metadata.brokers().isEmpty() && version > 0) {
            expect("the controller id in Metadata", metadata.controllerId()).toBe(1,
                "Admin sends CreateTopics to the controller. Without one, it waits until its time is over.");
        }
    }

    private void address(int node, String host, int port) {
        expect("the id of a broker", node).toSatisfy(advertisedPorts.containsKey(node), "one of " + advertisedPorts.keySet(),
            "Each node has its id in the setting node.id.");
        expect("the address of broker " + node, host + ":" + port).toBe("127.0.0.1:" + advertisedPorts.get(node),
            "Clients must get the address in that broker's setting advertised.listeners. It differs from the one in listeners.");
    }

    private static void produce(ProduceRequestData request, ProduceResponseData response, short version) {
        for (var topic : request.topicData()) {
            if (version >= FIRST_VERSION_WITH_TOPIC_IDS && topic.topicId().equals(Uuid.ZERO_UUID)) {
                throw new CheckFailure("the highest version of Produce that you offer in ApiVersions", "8", "" + version,
                    "From version 13 on, a client names topics by their ids, and your Metadata has given it none.");
            }
        }
        expect("the number of partitions in the response to Produce",
            response.responses().stream().mapToInt(topic -> topic.partitionResponses().size()).sum())
            .toBe(request.topicData().stream().mapToInt(topic -> topic.partitionData().size()).sum(),
                "Each partition of the request needs its own result, even if it is an error.");
    }

    private static void fetch(FetchRequestData request, FetchResponseData response) {
        var error = Errors.forCode(response.errorCode());
        expect("the error of the whole Fetch response", error).toSatisfy(error != Errors.NOT_LEADER_OR_FOLLOWER, "NONE",
            "This field is for fetch sessions. With an error in it, a consumer ignores the errors of the partitions, and never "
                + "looks for the new leader. getErrorResponse sets both.");
        var isEmpty = response.responses().stream().flatMap(topic -> topic.partitions().stream())
            .allMatch(partition -> RequestWords.batches(partition.records()).isEmpty());
        for (var topic : response.responses()) {
            for (var partition : topic.partitions()) {
                request.topics().stream()
                    .filter(asked -> asked.topic().equals(topic.topic()) && asked.topicId().equals(topic.topicId()))
                    .flatMap(asked -> asked.partitions().stream())
                    .filter(asked -> asked.partition() == partition.partitionIndex() && partition.errorCode() == 0)
                    .forEach(asked -> fetched(topic.topic() + "-" + asked.partition(), asked, partition, isEmpty));
            }
        }
    }

    private static void fetched(String name, FetchRequestData.FetchPartition asked, FetchResponseData.PartitionData result,
            boolean isEmpty) {
        var next = asked.fetchOffset();
        var isFirst = true;
        for (var batch : RequestWords.batches(result.records())) {
            expect("the offsets of a batch of " + name, batch.baseOffset() + "-" + batch.lastOffset()).toSatisfy(
                isFirst ? batch.baseOffset() <= next && next <= batch.lastOffset() : batch.baseOffset() == next,
                "a batch that " + (isFirst ? "contains" : "begins at") + " offset " + next, batch.baseOffset() == 0
                    ? "Each batch arrives with the base offset 0. The broker writes the real one into it: setLastOffset."
                    : "A response begins with the batch that contains the offset, and leaves none out.");
            requireValid(name, batch);
            next = batch.lastOffset() + 1;
            isFirst = false;
        }
        expect("the high watermark of " + name, result.highWatermark()).toSatisfy(isFirst || result.highWatermark() >= next,
            "at least " + next, "It is the offset after the last record that may be read. Clients find the end with it.");
        if (isEmpty && result.highWatermark() > next) {
            throw new CheckFailure("the records of " + name, "the batch that contains offset " + next, "nothing",
                "The first batch of a response is sent even if it is larger than the limits (here %d bytes). Otherwise a "
                    .formatted(asked.partitionMaxBytes()) + "consumer asks for it for ever.");
        }
    }

    private static void requireValid(String name, RecordBatch batch) {
        try {
            batch.ensureValid();
        } catch (KafkaException e) {
            throw new CheckFailure("the batch at offset %d of %s".formatted(batch.baseOffset(), name), "the bytes that were sent",
                "bytes with a wrong CRC", "Only the base offset may change. After a crash, a damaged batch must be dropped.");
        }
    }

    private static void group(Exchange exchange, AbstractResponse response) {
        if (response.errorCounts().containsKey(Errors.NOT_LEADER_OR_FOLLOWER)) {
            throw new CheckFailure("the error in the response to " + exchange.api().name, "NOT_COORDINATOR",
                "NOT_LEADER_OR_FOLLOWER", "A consumer does not expect this error in a request of its group, and ends.");
        }
        if (response.data() instanceof SyncGroupResponseData sync && sync.errorCode() == 0 && sync.assignment().length == 0) {
            throw new CheckFailure("the assignment in the response to SyncGroup", "this member's part of the leader's plan",
                "no bytes", "The plan comes with the leader's SyncGroup. A member that asks before that must wait for it.");
        }
    }

    private void quorum(DescribeQuorumResponseData.PartitionData quorum) {
        if (quorum.errorCode() == 0 && quorum.leaderId() >= 0) {
            expect("the leader of term " + quorum.leaderEpoch(), quorum.leaderId())
                .toBe(leaderByTerm.computeIfAbsent(quorum.leaderEpoch(), term -> quorum.leaderId()),
                    "An earlier response has named another leader for this term. A node votes once in a term, even if it "
                        + "restarts, and names a leader only for the term in which that one was elected.");
        }
    }
}
