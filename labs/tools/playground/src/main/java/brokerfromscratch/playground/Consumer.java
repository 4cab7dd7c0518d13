package brokerfromscratch.playground;

import brokerfromscratch.playground.ClusterScene.Reads;
import brokerfromscratch.recording.Logs.Entry;
import brokerfromscratch.testkit.SimReader;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.FetchResponse;

/**
 * Reads the partition, and keeps each record that it has ever seen. After a failed request, it reads from the start again, so
 * it also sees a record that has replaced another one.
 */
final class Consumer {
    private static final short FETCH_VERSION = 12;         // the newest that contains topic names instead of ids

    private final Route route;
    private List<Entry> seen = List.of();
    private int position;
    private int broker;

    Consumer(Route route) {
        this.route = route;
    }

    void fetch() {
        broker = route.leader();
        route.toLeader().ask(ApiKeys.FETCH, FETCH_VERSION, SimReader.request(Readings.PARTITION, position), this::answered);
    }

    private void answered(Optional<AbstractResponse> response) {
        var data = response.map(FetchResponse.class::cast).filter(fetched -> fetched.error() == Errors.NONE)
            .map(fetched -> fetched.data().responses().get(0).partitions().get(0))
            .filter(partition -> partition.errorCode() == Errors.NONE.code());
        if (data.isEmpty()) {
            position = 0;
            broker = ClusterScene.NONE;
            route.findLeader(this::fetch);
            return;
        }
        if (data.get().records() instanceof MemoryRecords records) {
            Readings.in(records).forEach(this::read);
        }
        if (route.leader() == broker) {
            fetch();
        } else {
            answered(Optional.empty());                    // a late response with metadata has named another leader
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
