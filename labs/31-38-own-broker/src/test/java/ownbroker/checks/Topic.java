package ownbroker.checks;

import brokerfromscratch.testkit.outside.Brokers;
import brokerfromscratch.testkit.outside.Caller;
import brokerfromscratch.testkit.outside.Exchange;
import brokerfromscratch.testkit.story.RequestWords;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.FindCoordinatorResponseData;
import org.apache.kafka.common.message.InitProducerIdResponseData;
import org.apache.kafka.common.message.ListOffsetsResponseData;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.message.OffsetCommitResponseData;
import org.apache.kafka.common.message.OffsetFetchResponseData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.requests.ListOffsetsRequest;
import org.apache.kafka.common.utils.Utils;

/** A topic that a check writes and reads with single requests. */
public record Topic(Brokers brokers, Caller caller, String name) {
    private static final Duration ONE_TRY = Duration.ofSeconds(2);

    /** Creates a topic, and returns when all nodes that run name its leaders. */
    public static Topic create(Brokers brokers, Caller caller, String name, int partitions) {
        var request = Requests.createTopic(name, partitions);
        var why = "Nothing is wrong with this request. With -1 partitions or replicas, the broker decides.";
        if (brokers.othersThan(1).isEmpty()) {
            caller.expectError("the error in the response to CreateTopics", caller.ask(request), Errors.NONE, why);
        } else {
            createInCluster(caller, request, "A change is committed when two of three nodes have it. " + why);
        }
        var topic = new Topic(brokers, caller, name);
        brokers.awake().forEach(node -> topic.awaitAt(node, "Each node must learn of a topic that was created."));
        return topic;
    }

    /** Kafka refuses until its brokers have registered, and a try that has failed can have created the topic. */
    public static void createInCluster(Caller caller, CreateTopicsRequestData request, String why) {
        caller.askUntil(request, answer -> Set.of(Errors.NONE, Errors.TOPIC_ALREADY_EXISTS).contains(answer.error()),
            "a node that creates the topic", why);
    }

    /** Waits until this node names a leader for each partition, and returns them. */
    public List<Integer> awaitAt(int node, String why) {
        var found = new AtomicReference<Exchange>();
        brokers.await("the topic " + name + " in the Metadata of broker " + node, "partitions with leaders that run", () -> {
            caller.tryNode(node, Requests.metadata(name), ONE_TRY).ifPresent(found::set);
            var leaders = leadersIn(found.get());
            return !leaders.isEmpty() && brokers.awake().containsAll(leaders)
                || brokers.happensWithin(Duration.ofMillis(50), () -> false);
        }, () -> found.get() == null ? "no response" : found.get().responseInWords(), why);
        return leadersIn(found.get());
    }

    private static List<Integer> leadersIn(Exchange metadata) {
        return metadata == null ? List.of() : metadata.response(MetadataResponseData.class).topics().stream()
            .flatMap(topic -> topic.partitions().stream()).map(partition -> partition.leaderId()).toList();
    }

    /** Returns the leader of partition 0, when all nodes that run name the same one. */
    public int leader() {
        var named = new TreeSet<Integer>();
        brokers.await("the leaders of " + name + "-0 that the nodes name", "one", () -> {
            named.clear();
            brokers.awake().forEach(node -> named.add(awaitAt(node, "Metadata names the leader that was elected last.").get(0)));
            return named.size() == 1;
        }, () -> named, "All nodes must name the same leader.");
        return named.first();
    }

    /** Returns the offset that the next record of a partition gets. */
    public long end(int partition) {
        return offsetIn(caller.succeed(Requests.listOffsets(name, partition, ListOffsetsRequest.LATEST_TIMESTAMP),
            ListOffsetsResponseData.class));
    }

    /** Writes one batch, and returns the offset of its first record. */
    public long write(int partition, String... values) {
        return write(partition, Requests.batch(values));
    }

    public long write(int partition, MemoryRecords batch) {
        return baseOffsetIn(caller.succeed(Requests.produce(name, partition, batch), ProduceResponseData.class));
    }

    public static long baseOffsetIn(ProduceResponseData response) {
        return response.responses().iterator().next().partitionResponses().get(0).baseOffset();
    }

    /** Returns the values of all records in a partition. */
    public List<String> read(int partition) {
        var values = new ArrayList<String>();
        var more = List.<String>of();
        do {
            more = valuesIn(caller.succeed(Requests.fetch(name, values.size(), Requests.NO_LIMIT, partition),
                FetchResponseData.class));
        } while (values.addAll(more));
        return values;
    }

    public static List<String> valuesIn(FetchResponseData response) {
        var values = new ArrayList<String>();
        response.responses().stream().flatMap(topic -> topic.partitions().stream())
            .flatMap(partition -> RequestWords.batches(partition.records()).stream())
            .forEach(batch -> batch.forEach(record -> values.add(Utils.utf8(record.value()))));
        return values;
    }

    public static long offsetIn(ListOffsetsResponseData response) {
        return response.topics().stream().flatMap(topic -> topic.partitions().stream()).mapToLong(each -> each.offset())
            .findFirst().orElse(-1);
    }

    public long newProducerId() {
        return caller.succeed(Requests.initProducerId(), InitProducerIdResponseData.class).producerId();
    }

    public void commit(String group, int partition, long offset) {
        caller.succeed(Requests.findCoordinator(group), FindCoordinatorResponseData.class);
        caller.succeed(Requests.commit(group, name, partition, offset), OffsetCommitResponseData.class);
    }

    public long committed(String group, int partition) {
        caller.succeed(Requests.findCoordinator(group), FindCoordinatorResponseData.class);
        var results = caller.succeed(Requests.committed(group, name, partition), OffsetFetchResponseData.class).topics().stream()
            .flatMap(topic -> topic.partitions().stream()).toList();
        caller.expect("the number of partitions in the response to OffsetFetch", results.size(), 1,
            "Each partition of the request needs a result, even if nothing was committed for it.");
        return results.get(0).committedOffset();
    }

    /** Returns the offsets in a response to OffsetFetch. */
    public static List<Long> committedIn(Exchange answer) {
        return answer.response(OffsetFetchResponseData.class).topics().stream().flatMap(topic -> topic.partitions().stream())
            .map(partition -> partition.committedOffset()).toList();
    }

    public int coordinator(String group) {
        return caller.succeed(Requests.findCoordinator(group), FindCoordinatorResponseData.class).nodeId();
    }
}
