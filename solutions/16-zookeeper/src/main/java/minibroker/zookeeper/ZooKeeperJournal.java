package minibroker.zookeeper;

import java.util.Arrays;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.Stream;
import minibroker.log.LogDirectory;
import minibroker.metadata.MetadataImage;
import minibroker.metadata.MetadataJournal;
import minibroker.metadata.MetadataRecord;
import minibroker.metadata.MetadataRecord.ConfigRecord;
import minibroker.metadata.MetadataRecord.PartitionRecord;
import minibroker.runtime.EventLoop;
import org.apache.kafka.common.protocol.Errors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The journal of a cluster with ZooKeeper: a record is committed when the image in {@code /metadata} contains it.
 *
 * <pre>
 *   propose ──▶ one transaction: is the epoch the latest? has /metadata the version that we have read? set it
 *   whenCommitted ◀── replace the image ◀── read /metadata ◀── done, rejected, or no response
 * </pre>
 *
 * <p><b>Invariant:</b> a proposal replaces only the version of the image on which it was decided. So it can be sent again after a
 * lost connection: ZooKeeper accepts at most one of the copies. Loop thread only.
 */
final class ZooKeeperJournal implements MetadataJournal {
    private static final Logger LOG = LoggerFactory.getLogger(ZooKeeperJournal.class);
    private static final int RETRY_MS = 50;
    private static final int TIMEOUT_MS = 10_000;

    /** ZooKeeper accepts requests of 1 MiB, and each change sends the complete image. */
    private static final int MAX_BYTES = 900_000;

    private final EventLoop loop;
    private final ZooKeeperClient zooKeeper;
    private final String root;
    private final MetadataNodes nodes;
    private final StoredImage stored;
    private final ControllerFence fence;
    private final Member member;
    private Consumer<MetadataImage> replace;

    /** The broker that uses the journal. */
    interface Member {
        /** Begins to register. ZooKeeper is known to have the right cluster by now. */
        void register();

        boolean isRegistered();

        /** Returns {@link Nodes#NO_EPOCH} unless this broker is the controller. */
        int controllerEpoch();

        void epochRejected(int epoch);

        void imageChanged();
    }

    ZooKeeperJournal(EventLoop loop, ZooKeeperClient zooKeeper, ZooKeeperConfig config, LogDirectory logs, MetadataNodes nodes,
            Member member) {
        this.loop = loop;
        this.zooKeeper = zooKeeper;
        this.root = config.root();
        this.nodes = nodes;
        this.member = member;
        this.fence = new ControllerFence(zooKeeper);
        this.stored = new StoredImage(zooKeeper, config, logs, nodes, image -> {
            replace.accept(image);
            member.imageChanged();
        });
    }

    @Override
    public int epoch() {
        return member.controllerEpoch();
    }

    /** Never calls {@code apply}: ZooKeeper stores a state and not a log, so each change arrives as a complete image. */
    @Override
    public void onCommitted(BiConsumer<MetadataRecord, Long> apply) {}

    @Override
    public void onReplaced(Consumer<MetadataImage> replace) {
        this.replace = replace;
    }

    @Override
    public void whenCaughtUp(Runnable then) {
        stored.refresh(() -> {
            member.register();
            whenRegistered(() -> stored.refresh(then));
        });
    }

    /** Compares the versions first, because the image can have almost a megabyte. */
    @Override
    public void whenCurrent(Runnable then) {
        zooKeeper.latestVersion(Nodes.METADATA, version -> {
            if (version == stored.node().version()) {
                then.run();
            } else {
                stored.refresh(then);
            }
        });
    }

    private void whenRegistered(Runnable then) {
        if (member.isRegistered()) {
            then.run();
        } else {
            loop.schedule(RETRY_MS, () -> whenRegistered(then));
        }
    }

    @Override
    public void propose(int controllerEpoch, List<MetadataRecord> atomically, Consumer<Errors> whenCommitted) {
        var after = stored.image();
        for (var record : atomically) {
            after = after.with(record);
        }
        if (atomically.stream().anyMatch(ZooKeeperJournal::isGrowth) && nodes.largestSizeInBytes(after) > MAX_BYTES) {
            LOG.error("a change is rejected: with ZooKeeper, all topics and settings together may have {} bytes", MAX_BYTES);
            loop.submit(() -> whenCommitted.accept(Errors.POLICY_VIOLATION));
        } else {
            new Proposal(controllerEpoch, after, whenCommitted).send();
        }
    }

    private static boolean isGrowth(MetadataRecord record) {
        var isNewPartition = record instanceof PartitionRecord partition && partition.partitionEpoch() == 0;
        var setsSetting = record instanceof ConfigRecord config && config.value() != null && !config.isNote();
        return record.isGrowth() || isNewPartition || setsSetting;
    }

    private final class Proposal {
        private final int epoch;
        private final Op set;
        private final List<Op> readable;
        private final boolean readableFits;         // in the same transaction
        private final Consumer<Errors> whenCommitted;
        private final EventLoop.Timer timeout = loop.schedule(TIMEOUT_MS, () -> answer(Errors.REQUEST_TIMED_OUT));
        private boolean isAnswered;
        private boolean mayBeWritten;               // a response was lost
        private boolean needsRepair;                // somebody has created or deleted readable nodes by hand

        Proposal(int epoch, MetadataImage after, Consumer<Errors> whenCommitted) {
            this.epoch = epoch;
            this.set = new Op(Op.Kind.SET, Nodes.METADATA, nodes.encode(after), stored.node().version());
            this.readable = MetadataNodes.changes(stored.image(), after);
            this.readableFits = set.data().length + MetadataNodes.sizeInBytes(readable, root) <= MAX_BYTES;
            this.whenCommitted = whenCommitted;
        }

        void send() {
            if (isAnswered) {
                return;
            }
            if (member.isRegistered()) {
                var ops = readableFits && !needsRepair ? Stream.concat(Stream.of(set), readable.stream()).toList() : List.of(set);
                fence.write(epoch, ops, error -> stored.refresh(() -> decide(error)));
            } else {
                loop.schedule(RETRY_MS, this::send);
            }
        }

        private void decide(Errors error) {
            mayBeWritten |= error == Errors.REQUEST_TIMED_OUT;
            var changesSince = stored.node().version() - set.version();
            if (error == Errors.NOT_CONTROLLER) {
                member.epochRejected(epoch);
            }
            if (error == Errors.NONE || mayBeWritten && Arrays.equals(stored.node().data(), set.data())) {
                writeWhatWasLeftOut();
                answer(Errors.NONE);
            } else if (mayBeWritten && changesSince > 1) {
                answer(Errors.REQUEST_TIMED_OUT);   // the first of these changes may have been ours
            } else if (changesSince > 0 || error == Errors.NOT_CONTROLLER) {
                answer(Errors.INVALID_UPDATE_VERSION);
            } else {
                needsRepair |= error == Errors.INVALID_UPDATE_VERSION;
                loop.schedule(RETRY_MS, this::send);
            }
        }

        private void writeWhatWasLeftOut() {
            if (needsRepair || !readableFits) {
                zooKeeper.tryEach(readable);
            }
            if (needsRepair) {
                LOG.warn("the readable nodes in ZooKeeper differ from /metadata, which has no effect; writing them again");
                MetadataNodes.readable(stored.image()).forEach((path, text) ->
                        zooKeeper.tryEach(List.of(Op.create(path, text), Op.set(path, text, Op.ANY_VERSION))));
            }
        }

        private void answer(Errors error) {
            if (!isAnswered) {
                isAnswered = true;
                timeout.cancel();
                whenCommitted.accept(error);
            }
        }
    }
}
