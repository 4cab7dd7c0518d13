package minibroker.controller;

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
    // tag::join[]
    public List<MetadataRecord> join(Map<String, Endpoint> endpoints, String rack) {
        // lesson::step3[todo="which broker epoch? And what happens to a partition that has waited for this broker?"]
        var epoch = image.broker(brokerId).map(earlier -> earlier.epoch() + 1).orElse(0L);
        var registered = new MetadataRecord.RegisterBrokerRecord(brokerId, epoch, endpoints, rack);
        return LeaderElection.after(List.of(registered), image, uncleanAllowed);
        // end::step3
    }
    // end::join[]

    /** Returns the records that fence this broker; none if it is fenced already, or has never registered. */
    // tag::leave[]
    public List<MetadataRecord> leave() {
        // lesson::step3[todo="is there a registration to end? What happens to the partitions of this broker?"]
        if (!image.isAvailable(brokerId)) {
            return List.of();
        }
        var current = image.broker(brokerId).orElseThrow().epoch();
        var fenced = new MetadataRecord.BrokerRegistrationChangeRecord(brokerId, current, true);
        return LeaderElection.after(List.of(fenced), image, uncleanAllowed);
        // end::step3
    }
    // end::leave[]
}
