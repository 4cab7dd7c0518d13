package brokerfromscratch.testkit.replication;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.Stream;
import minibroker.metadata.MetadataImage;
import minibroker.metadata.MetadataJournal;
import minibroker.metadata.MetadataRecord;
import minibroker.metadata.MetadataRecord.PartitionRecord;
import minibroker.runtime.EventLoop;
import minibroker.simulator.SimNode;
import minibroker.simulator.Simulation;
import org.apache.kafka.common.protocol.Errors;

/**
 * The metadata of a simulated cluster, held by the test. It replaces the quorum, so that checks of replication depend on nothing
 * else. It never fails, and each broker learns of a change a few milliseconds later.
 */
final class SharedJournal {
    private static final long DELAY_MS = 3;

    private final Simulation simulation;
    private final List<MetadataRecord> committed = new ArrayList<>();
    private final List<View> views = new ArrayList<>();

    SharedJournal(Simulation simulation) {
        this.simulation = simulation;
    }

    /** Returns the journal for one process of a broker. */
    MetadataJournal forProcessOf(SimNode node) {
        var view = new View(node);
        views.add(view);
        return view;
    }

    MetadataImage image() {
        var image = MetadataImage.EMPTY;
        for (var record : committed) {
            image = image.with(record);
        }
        return image;
    }

    /** Commits records that the test itself has decided on, in the role of the controller. */
    void commit(List<? extends MetadataRecord> records) {
        committed.addAll(records);
        changes(records).forEach(now -> simulation.trace()
                .note("controller", "broker %d leads, in sync: %s".formatted(now.leader(), now.isr())));
        views.forEach(view -> simulation.after(DELAY_MS, () -> view.loop.submit(view::catchUp)));
    }

    private static Stream<PartitionRecord> changes(List<? extends MetadataRecord> records) {
        return records.stream().filter(PartitionRecord.class::isInstance).map(PartitionRecord.class::cast);
    }

    private final class View implements MetadataJournal {
        private final String broker;
        private final EventLoop loop;
        private BiConsumer<MetadataRecord, Long> apply;
        private int applied;

        View(SimNode node) {
            this.broker = node.name();
            this.loop = node.loop();
        }

        @Override
        public void onCommitted(BiConsumer<MetadataRecord, Long> subscriber) {
            apply = subscriber;
            catchUp();
        }

        private void catchUp() {
            while (applied < committed.size()) {
                apply.accept(committed.get(applied), (long) applied++);
            }
        }

        @Override
        public void propose(int controllerEpoch, List<MetadataRecord> atomically, Consumer<Errors> whenCommitted) {
            changes(atomically).forEach(change -> DecisionNotes.proposed(simulation.trace(), broker, change.isr()));
            var known = applied;
            simulation.after(DELAY_MS, () -> {
                var error = known == committed.size() ? Errors.NONE : Errors.INVALID_UPDATE_VERSION;
                if (error == Errors.NONE) {
                    commit(atomically);
                }
                simulation.after(DELAY_MS, () -> loop.submit(() -> {
                    catchUp();
                    whenCommitted.accept(error);
                }));
            });
        }

        @Override
        public int epoch() {
            return 0;
        }
    }
}
