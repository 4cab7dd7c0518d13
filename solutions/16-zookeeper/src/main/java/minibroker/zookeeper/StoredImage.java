package minibroker.zookeeper;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Arrays;
import java.util.function.Consumer;
import minibroker.log.LogDirectory;
import minibroker.metadata.MetadataImage;
import minibroker.metadata.MetadataRecord.ClusterIdRecord;

/**
 * Follows the image in the node {@code /metadata}, and creates it for a new cluster. If the node does not fit the data directory,
 * an {@link UncheckedIOException} stops the broker before it acts on it. Loop thread only.
 */
final class StoredImage {
    private final ZooKeeperClient zooKeeper;
    private final ZooKeeperConfig config;
    private final LogDirectory logs;
    private final MetadataNodes nodes;
    private final Consumer<MetadataImage> onChange;
    private MetadataImage image = MetadataImage.EMPTY;
    private Node node = Node.MISSING;

    StoredImage(ZooKeeperClient zooKeeper, ZooKeeperConfig config, LogDirectory logs, MetadataNodes nodes,
            Consumer<MetadataImage> onChange) {
        this.zooKeeper = zooKeeper;
        this.config = config;
        this.logs = logs;
        this.nodes = nodes;
        this.onChange = onChange;
    }

    MetadataImage image() {
        return image;
    }

    /** Returns the node from which the image was read. */
    Node node() {
        return node;
    }

    /** Reads the image, calls {@code then}, and reads it again after each change. */
    void refresh(Runnable then) {
        zooKeeper.read(Nodes.METADATA, () -> refresh(() -> {}), found -> {
            if (!found.exists() && logs.clusterId().isEmpty()) {
                createCluster(then);
            } else {
                accept(found);
                then.run();
            }
        });
    }

    private void createCluster(Runnable then) {
        zooKeeper.createRoot();
        zooKeeper.write(nodes.creation(MetadataImage.EMPTY.with(new ClusterIdRecord(logs.proposedClusterId()))), result -> {
            if (result.outcome() != WriteResult.Outcome.REJECTED) {
                refresh(then);
                return;
            }
            zooKeeper.read(Nodes.METADATA, ofFasterBroker -> {
                if (!ofFasterBroker.exists()) {
                    throw unusable(new IOException(result.failedPath() + " cannot be created (" + result.error() + "). Does "
                            + "another program, such as Apache Kafka, use this ZooKeeper? Then add a path to zookeeper.connect, "
                            + "such as /mini-broker"));
                }
                refresh(then);
            });
        });
    }

    private void accept(Node found) {
        if (found.exists() && found.version() == node.version() && Arrays.equals(found.data(), node.data())) {
            return;
        }
        try {
            var next = found.exists() ? nodes.decode(found.data()) : MetadataImage.EMPTY;
            DirectoryOwner.join(logs, MetadataNodes.clusterId(next));
            if (found.version() <= node.version()) {
                throw new IOException("it has lost changes that this broker has seen. Put ZooKeeper's latest data back");
            }
            image = next;
            node = found;
        } catch (IOException e) {
            throw unusable(e);
        }
        onChange.accept(image);
    }

    private UncheckedIOException unusable(IOException why) {
        return new UncheckedIOException("cannot use the metadata in ZooKeeper at " + config.connect(), why);
    }
}
