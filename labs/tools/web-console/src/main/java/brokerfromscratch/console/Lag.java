package brokerfromscratch.console;

import brokerfromscratch.monitoring.LogEnds;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.TopicPartition;

/** Computes how far a group is from the logs' ends, as Kafka's tools do. The lag is negative if an offset is beyond the end. */
final class Lag {
    private Lag() {}

    /** Leaves out a partition whose end isn't known. Sends a request only for offsets beyond the cluster's high watermarks. */
    static Map<TopicPartition, Long> of(Map<TopicPartition, Long> offsets, Cluster cluster, Admin admin) {
        var ends = new HashMap<TopicPartition, Long>();
        var doubtful = new ArrayList<TopicPartition>();
        offsets.forEach((name, offset) -> cluster.partition(name).filter(each -> each.highWatermark() != null).ifPresent(each -> {
            if (offset <= each.highWatermark()) {
                ends.put(name, each.highWatermark());
            } else if (cluster.answeringLeader(each).isPresent()) {
                doubtful.add(name);
            }
        }));
        ends.putAll(LogEnds.read(admin, doubtful));
        ends.replaceAll((name, end) -> end - offsets.get(name));
        return ends;
    }
}
