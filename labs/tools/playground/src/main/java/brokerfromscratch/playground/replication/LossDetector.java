package brokerfromscratch.playground.replication;

import brokerfromscratch.testkit.SimClient;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import minibroker.simulator.SimNode;
import org.apache.kafka.common.message.FetchResponseData.PartitionData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;

/**
 * A second consumer that looks for records that seem to be lost, so that each verdict rests on responses to a client. A record is
 * gone if the leader returns another one at its offset, or responds that its log does not reach that far.
 */
final class LossDetector {
    private final SimNode node;
    private final List<SimClient> brokers;
    private final TreeSet<String> gone = new TreeSet<>();
    private int questions;
    private boolean isBusy;

    LossDetector(SimNode node, List<Machine> machines) {
        this.node = node;
        this.brokers = Route.clients(node, machines, Route.METADATA_TIMEOUT_MS);
    }

    /**
     * Returns those of the suspected records that are known to be gone, and asks the leader for one of the others.
     *
     * @param suspected the offset of each record, by its letter
     */
    List<String> confirm(Map<String, Integer> suspected, int leader) {
        gone.retainAll(suspected.keySet());
        var open = suspected.keySet().stream().filter(letter -> !gone.contains(letter)).toList();
        if (!isBusy && !open.isEmpty()) {
            var letter = open.get(questions++ % open.size());
            isBusy = true;
            node.loop().submit(() -> lookFor(letter, suspected.get(letter), brokers.get(leader - 1)));
        }
        return List.copyOf(gone);
    }

    private void lookFor(String letter, int offset, SimClient leader) {
        ClusterConsumer.fetch(leader, offset + 1, after -> {
            if (after.errorCode() == Errors.OFFSET_OUT_OF_RANGE.code()) {
                conclude(letter, true, leader);
            } else {
                ClusterConsumer.fetch(leader, offset, at -> conclude(letter, beginsWithAnother(at, letter), leader));
            }
        });
    }

    private static boolean beginsWithAnother(PartitionData fetched, String letter) {
        return fetched.records() instanceof MemoryRecords records
            && Readings.in(records).stream().limit(1).anyMatch(entry -> !entry.value().equals(letter));
    }

    private void conclude(String letter, boolean isGone, SimClient leader) {
        if (isGone) {
            gone.add(letter);
            isBusy = false;
        } else {
            leader.later(() -> isBusy = false);
        }
    }
}
