package minibroker.zookeeper;

import java.util.List;
import minibroker.metadata.MetadataImage;
import minibroker.metadata.MetadataRecord.BrokerRegistrationChangeRecord;

/**
 * Finds the brokers that have disappeared: the metadata calls them available, but they have no node in {@code /brokers/ids}. Each
 * broker keeps this list, because it may be the next controller.
 *
 * <p>Loop thread only. Kafka: {@code KafkaController.processBrokerChange}.
 */
public final class BrokerWatch {
    private final ZooKeeperClient zooKeeper;
    private final Runnable onChange;
    private List<String> alive;                 // the children of /brokers/ids, such as "1"; null while they are not known

    /** @param onChange is called after each new list of brokers; the controller then asks for {@link #fencings} */
    public BrokerWatch(ZooKeeperClient zooKeeper, Runnable onChange) {
        this.zooKeeper = zooKeeper;
        this.onChange = onChange;
    }

    /** Reads the list of brokers, now and after each change. The broker calls this once. */
    // tag::watch[]
    public void watch() {
        // lesson::step2[todo="keep the field alive up to date"]
        alive = null;
        zooKeeper.children(Nodes.BROKER_IDS, this::watch, names -> {
            alive = names;
            onChange.run();
        });
        // end::step2
    }
    // end::watch[]

    /** Returns a record that fences each broker that has disappeared; none while a new list is on its way. */
    public List<BrokerRegistrationChangeRecord> fencings(MetadataImage image) {
        // lesson::step2[todo="which brokers of the image have no node?"]
        if (alive == null) {
            return List.of();
        }
        return image.brokers().values().stream()
                .filter(broker -> !broker.fenced() && !alive.contains(String.valueOf(broker.id())))
                .map(broker -> new BrokerRegistrationChangeRecord(broker.id(), broker.epoch(), true))
                .toList();
        // end::step2
    }
}
