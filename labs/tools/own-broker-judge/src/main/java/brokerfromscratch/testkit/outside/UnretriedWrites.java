package brokerfromscratch.testkit.outside;

import brokerfromscratch.testkit.outside.History.Place;
import brokerfromscratch.testkit.outside.History.Reading;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.utils.Utils;

/** Single writes to one node. Nobody repeats them, so a leader that cannot commit them keeps a journal of its own. */
final class UnretriedWrites {
    private final Caller caller;
    private final History history;
    private final Map<Exchange, Reading> waiting = new HashMap<>();
    private final Set<Exchange> behindCut = new HashSet<>();
    private int count;
    private boolean wasServedBehindCut;

    UnretriedWrites(Caller caller, History history) {
        this.caller = caller;
        this.history = history;
    }

    /** @param isMute true if nothing that this node sends can arrive until {@link #cutEnds} */
    void send(int node, int writes, boolean isMute) {
        for (int i = 0; i < writes; i++) {
            var reading = new Reading("visitor " + ++count, 0);
            var batch = MemoryRecords.withRecords(Compression.NONE,
                new SimpleRecord(System.currentTimeMillis(), Utils.utf8(reading.toString())));
            var request = new ProduceRequestData().setAcks((short) -1).setTimeoutMs(3_000);
            request.topicData().add(new ProduceRequestData.TopicProduceData().setName(Workload.TOPIC)
                .setPartitionData(List.of(new ProduceRequestData.PartitionProduceData().setIndex(0).setRecords(batch))));
            var exchange = caller.send(node, request);
            waiting.put(exchange, reading);
            if (isMute) {
                behindCut.add(exchange);
            }
        }
    }

    /** Tells the history of new acknowledgements. A write can get its answer many moves later. */
    void collect() {
        for (var exchange : waiting.keySet().stream().filter(each -> each.isAnswered() || each.isClosed).toList()) {
            var reading = waiting.remove(exchange);
            caller.hangUp(exchange);
            if (exchange.isAnswered() && exchange.error() == Errors.NONE) {
                wasServedBehindCut |= behindCut.contains(exchange);
                exchange.response(ProduceResponseData.class).responses().forEach(topic -> topic.partitionResponses()
                    .forEach(result -> history.acknowledged(reading, new Place(0, result.baseOffset()))));
            }
        }
    }

    boolean waitFor(int node) {
        return waiting.keySet().stream().anyMatch(exchange -> exchange.node == node);
    }

    void cutEnds(int node) {
        collect();
        behindCut.removeIf(exchange -> exchange.node == node);
    }

    /** Returns true if a mute node has acknowledged a write. Either that write gets lost, or the nodes bypass the links. */
    boolean wasServedBehindCut() {
        return wasServedBehindCut;
    }
}
