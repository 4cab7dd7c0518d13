package minibroker.controller;

import static minibroker.runtime.TodoError.todo;

import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import minibroker.metadata.Endpoint;
import minibroker.metadata.MetadataImage;
import minibroker.metadata.MetadataRecord;

/**
 * Decides which metadata records a broker proposes when it joins or leaves the cluster. {@link BrokerLifecycle} decides when.
 * Each list is committed completely or not at all, and also has the changes of partitions that follow from it. Kafka:
 * {@code ClusterControlManager}.
 *
 * @param brokerId       this broker
 * @param image          the metadata before the change
 * @param uncleanAllowed whether the topic with this name may have an unclean election
 */
public record BrokerRegistration(int brokerId, MetadataImage image, Predicate<String> uncleanAllowed) {
    /** Returns the records that make this broker available, in a higher broker epoch than it had before. The first one is 0. */
    public List<MetadataRecord> join(Map<String, Endpoint> endpoints, String rack) {
        throw todo("Lab 15, step 3: which broker epoch? And what happens to a partition that has waited for this broker?");
    }

    /** Returns the records that fence this broker; none if it is fenced already, or has never registered. */
    public List<MetadataRecord> leave() {
        throw todo("Lab 15, step 3: is there a registration to end? What happens to the partitions of this broker?");
    }
}
