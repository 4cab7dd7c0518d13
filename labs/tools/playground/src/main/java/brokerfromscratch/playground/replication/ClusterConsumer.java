package brokerfromscratch.playground.replication;

import static brokerfromscratch.playground.replication.NodeIds.NONE;

import brokerfromscratch.playground.replication.ClusterScene.Reads;
import brokerfromscratch.recording.Logs.Entry;
import brokerfromscratch.testkit.SimClient;
import brokerfromscratch.testkit.SimReader;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.apache.kafka.common.message.FetchResponseData.PartitionData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.requests.FetchResponse;

/**
 * The consumer. It reads the partition, and keeps each record that it has ever seen. After a failed request, it reads from the
 * start again, so it also sees a record that has replaced another one.
 */
final class ClusterConsumer {
    private static final short FETCH_VERSION = 12;         // the newest that contains topic names instead of ids

    private final Route route;
    private List<Entry> seen = List.of();
    private int position;
    private int broker;

    ClusterConsumer(Route route) {
        this.route = route;
    }

    /** Fetches once. Without a response, {@code then} gets an error, too. */
    static void fetch(SimClient broker, int offset, Consumer<PartitionData> then) {
        broker.ask(ApiKeys.FETCH, FETCH_VERSION, SimReader.request(Readings.PARTITION, offset), response -> then.accept(
            response.map(FetchResponse.class::cast).filter(fetched -> fetched.error() == Errors.NONE)
                .map(fetched -> fetched.data().responses().get(0).partitions().get(0))
                .orElseGet(() -> new PartitionData().setErrorCode(Errors.NETWORK_EXCEPTION.code()))));
    }

    void poll() {
        broker = route.leader();
        fetch(route.toLeader(), position, this::answered);
    }

    private void answered(PartitionData data) {
        if (data.records() instanceof MemoryRecords records) {
            Readings.in(records).forEach(this::read);
        }
        if (data.errorCode() == Errors.NONE.code() && route.leader() == broker) {      // late metadata may name another leader
            poll();
        } else {
            position = 0;
            broker = NONE;
            route.findLeader(this::poll);
        }
    }

    private void read(Entry entry) {
        position = entry.offset() + 1;
        if (!seen.contains(entry)) {
            seen = Stream.concat(seen.stream(), Stream.of(entry)).toList();
        }
    }

    Reads look() {
        return new Reads(seen, broker);
    }
}
