package brokerfromscratch.testkit.trial;

import static java.nio.charset.StandardCharsets.UTF_8;

import brokerfromscratch.testkit.faults.Call;
import brokerfromscratch.testkit.faults.Observer;
import java.nio.ByteBuffer;
import java.util.EnumSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.MetadataResponse;

/** Fills a trial's ledger from the requests. It sees each response before the client does, so the ledger is never behind. */
final class Traffic implements Observer {
    /** An idle consumer sends these all the time, so only the others are work in progress. */
    private static final Set<ApiKeys> ROUTINE = EnumSet.of(ApiKeys.FETCH, ApiKeys.HEARTBEAT);
    private static final Set<ApiKeys> OF_START = EnumSet.of(ApiKeys.JOIN_GROUP, ApiKeys.SYNC_GROUP, ApiKeys.INIT_PRODUCER_ID);

    private final Ledger ledger;
    private final Story story;
    private final Map<Uuid, String> topics = new ConcurrentHashMap<>();
    private final Set<Call> open = ConcurrentHashMap.newKeySet();
    private final Set<Call> delayed = ConcurrentHashMap.newKeySet();
    private final AtomicInteger faults = new AtomicInteger();

    Traffic(Ledger ledger, Story story) {
        this.ledger = ledger;
        this.story = story;
    }

    int faults() {
        return faults.get();
    }

    /** True if a client waits for the broker. */
    boolean hasOpenRequest() {
        return !open.isEmpty();
    }

    /** True if a client waits because a rule has delayed its request. */
    boolean hasDelayedRequest() {
        return !delayed.isEmpty();
    }

    /** Call this when a client has ended, because its last requests may never be answered. */
    void forgetOpenRequests() {
        open.clear();
    }

    @Override
    public void request(Call call) {
        if (!ROUTINE.contains(call.header().apiKey())) {
            open.add(call);
        }
    }

    @Override
    public void fault(Call call, String what) {
        open.remove(call);
        if (what.contains("delayed")) {
            delayed.add(call);
        }
        faults.incrementAndGet();
        story.tell("fault", call.header().apiKey().name + " " + what.replace(" by a rule", ""));
    }

    @Override
    public void unanswered(Call call) {
        open.clear();
        delayed.clear();
    }

    @Override
    public void response(Call call, AbstractResponse response) {
        switch (call.request().data()) {
            case ProduceRequestData produce -> produced(produce, (ProduceResponseData) response.data());
            case OffsetCommitRequestData commit when isSuccess(response) && commit.groupId().equals(ClientSettings.GROUP) ->
                commit.topics().stream().flatMap(topic -> topic.partitions().stream())
                    .forEach(partition -> ledger.committed(partition.partitionIndex(), partition.committedOffset()));
            default -> learnTopics(response);
        }
        if (delayed.remove(call) || OF_START.contains(call.header().apiKey())) {
            story.note();
        }
        open.remove(call);
    }

    private static boolean isSuccess(AbstractResponse response) {
        return response.errorCounts().keySet().equals(Set.of(Errors.NONE));
    }

    /** A producer names its topics by their ids, which it has from such a response. */
    private void learnTopics(AbstractResponse response) {
        if (response instanceof MetadataResponse metadata) {
            metadata.data().topics().forEach(topic -> topics.put(topic.topicId(), String.valueOf(topic.name())));
        }
    }

    private void produced(ProduceRequestData request, ProduceResponseData response) {
        for (var topic : request.topicData()) {
            for (var partition : topic.partitionData()) {
                response.responses().stream().filter(each -> each.topicId().equals(topic.topicId()))
                    .flatMap(each -> each.partitionResponses().stream()).filter(each -> each.index() == partition.index())
                    .forEach(result -> produced(topics.get(topic.topicId()), (MemoryRecords) partition.records(), result));
            }
        }
    }

    private void produced(String topic, MemoryRecords records, ProduceResponseData.PartitionProduceResponse result) {
        var offset = result.baseOffset();
        for (var record : records.records()) {
            var reading = text(record.key()) + "=" + text(record.value());
            if (ClientSettings.DEAD_LETTERS.equals(topic)) {
                ledger.deadLetter(reading, result.errorCode() == 0);
            } else if (ClientSettings.READINGS.equals(topic) && result.errorCode() == 0) {
                ledger.sent(result.index(), offset++, reading);
            }
        }
    }

    private static String text(ByteBuffer bytes) {
        return bytes == null ? null : UTF_8.decode(bytes).toString();
    }
}
