package minibroker.zookeeper;

import java.io.IOException;
import minibroker.log.AtomicFile;
import minibroker.log.LogDirectory;
import minibroker.metadata.LocalJournal;
import minibroker.runtime.Storage;

/**
 * Keeps a data directory with the metadata that it belongs to. With any other metadata, the broker would know none of its topics,
 * and would move their logs aside.
 */
public final class DirectoryOwner {
    /** This file exists if the metadata is in ZooKeeper. Its text is only for people. */
    private static final String MARKER = "metadata-in-zookeeper";

    private DirectoryOwner() {}

    /** @throws IOException if the directory was used with the other kind of coordination. Nothing is written */
    public static void require(Storage storage, boolean usesZooKeeper) throws IOException {
        if (usesZooKeeper && storage.exists(LocalJournal.PARTITION.topicPartition().toString())) {
            throw new IOException(storage.location() + " has its own metadata log, which cannot be moved to ZooKeeper. Nothing "
                    + "was changed. Remove coordination=zookeeper, or choose another directory in log.dirs");
        }
        if (!usesZooKeeper && storage.exists(MARKER)) {
            throw new IOException("the metadata of " + storage.location() + " is in ZooKeeper. Nothing was changed. Set "
                    + "coordination=zookeeper and zookeeper.connect, or choose another directory in log.dirs");
        }
    }

    /**
     * Lets a new directory join the cluster that was found in ZooKeeper.
     *
     * @param found the id of that cluster; "" if there is none
     * @throws IOException if the directory belongs to another one
     */
    static void join(LogDirectory logs, String found) throws IOException {
        if (logs.clusterId().isEmpty()) {
            new AtomicFile(logs.storage(), MARKER).replace("This directory needs coordination=zookeeper.\n");
            logs.joinCluster(found);
        } else if (!logs.clusterId().equals(found)) {
            throw new IOException(("%s belongs to cluster %s, but this ZooKeeper has %s. All records are kept. Correct "
                    + "zookeeper.connect, or put ZooKeeper's data back").formatted(logs.storage().location(), logs.clusterId(),
                    found.isEmpty() ? "no metadata of a mini-broker" : "cluster " + found));
        }
    }
}
