package brokerfromscratch.checks.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import brokerfromscratch.checks.cluster.MixedProducers.Written;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongPredicate;
import java.util.function.Predicate;
import minibroker.runtime.Storage;
import minibroker.segment.SegmentNames;
import minibroker.simulator.SeededRuns;
import org.assertj.core.api.ThrowingConsumer;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * A broker writes a folder with transactions, in half of the seeds with compaction. Then one file is damaged, the broker starts
 * twice, and the producers continue. A read-committed consumer must get no aborted record, and each committed one that is left.
 */
@DisplayName("A sole replica keeps what its transactions decided")
@Tag("long")
class SimulatedRepairCheck {
    private static final int SEEDS = 60;
    private static final String FOLDER = SoleBroker.PARTITION + "/";

    @Test
    @DisplayName("if a segment is damaged after a clean stop, even if the power fails during the repair")
    void segmentAfterStop() {
        check(story -> {
            story.broker.stop();
            var lost = story.damage(SimulatedRepairCheck::isSegment).lostOffsets();
            story.losePowerDuringStart();
            story.startTwiceAndCompare("west", record -> lost.contains(record.offset()));
        });
    }

    @Test
    @DisplayName("if a segment is damaged after a kill, except commits of version 1 whose marker was in the active segment")
    void segmentAfterKill() {
        check(story -> {
            story.producers.endThoseOfVersion1();              // see OPERATIONS.md for those that are still running
            var isCheckpointed = story.run.random().nextBoolean();
            story.broker.simulation.runFor(isCheckpointed ? 2 * SoleBroker.CHECKPOINT_INTERVAL_MS : 0);
            var segments = story.broker.log().segments();
            var activeOffset = segments.get(segments.size() - 1).baseOffset();
            story.broker.server.kill();
            var lost = story.damage(SimulatedRepairCheck::isSegment).lostOffsets();
            LongPredicate isLost = offset -> lost.contains(offset) || !isCheckpointed && !lost.isEmpty() && offset > lost.get(0);
            story.startTwiceAndCompare("west", record -> isLost.test(record.offset())
                    || record.version1Marker() >= activeOffset && isLost.test(record.version1Marker()));
        });
    }

    @Test
    @DisplayName("and all records, if any other file of the partition is damaged")
    void otherFileOfPartition() {
        check(story -> {
            story.stopOrKill();
            story.damage(path -> path.startsWith(FOLDER) && !isSegment(path));
            story.startTwiceAndCompare("west", record -> false);
        });
    }

    @Test
    @DisplayName("and all records, if a file outside of the partition is damaged; only the metadata must be restored")
    void fileOutsideOfPartition() {
        check(story -> {
            story.producers.endAll();                          // the coordinator may forget them, so others continue
            story.stopOrKill();
            var damage = story.damage(path -> !path.startsWith(FOLDER));
            if (!story.broker.start()) {
                assertThat(damage.path()).matches("meta.properties|__cluster_metadata-0/.*log");
                damage.undo(story.disk());
            }
            story.broker.server.kill();
            story.startTwiceAndCompare("east", record -> false);
        });
    }

    private static boolean isSegment(String path) {
        return path.startsWith(FOLDER) && path.endsWith(SegmentNames.LOG);
    }

    private static void check(ThrowingConsumer<Story> ending) {
        SeededRuns.of("labs/tools/broker-checks", SimulatedRepairCheck.class).check(SEEDS, run -> ending.accept(new Story(run)));
    }

    /** One seed. It begins with a running broker that has written its folder. */
    private static final class Story {
        private final SeededRuns.Run run;
        private final SoleBroker broker;
        private final MixedProducers producers;
        private final boolean isCompacted;

        Story(SeededRuns.Run run) {
            this.run = run;
            this.broker = new SoleBroker(run.simulation());
            this.producers = new MixedProducers(broker, run);
            this.isCompacted = run.random().nextBoolean();
            assertThat(broker.start()).isTrue();
            broker.createTopic(isCompacted ? "compact" : "delete", run.random().nextInt(200, 1_200));
            producers.start("west");
            producers.work(run.random().nextInt(40, 120));
        }

        void stopOrKill() {
            if (run.random().nextBoolean()) {
                broker.stop();
            } else {
                broker.simulation.runFor(2 * SoleBroker.CHECKPOINT_INTERVAL_MS);
                broker.server.kill();
            }
        }

        Storage disk() {
            broker.server.disk().plugIn();
            return broker.server.disk();
        }

        FileDamage damage(Predicate<String> which) throws IOException {
            var paths = new ArrayList<String>();
            for (var name : disk().list("")) {
                if (name.endsWith("-0")) {
                    disk().list(name).stream().filter(file -> file.matches("\\w+\\.\\w+"))
                            .forEach(file -> paths.add(name + "/" + file));
                } else {
                    paths.add(name);
                }
            }
            paths.removeIf(which.negate());
            var damage = FileDamage.inflict(disk(), paths.get(run.random().nextInt(paths.size())), run.random());
            run.say("%s is %s, and has %d sound bytes", damage.path(), damage.kind(), damage.soundBytes());
            return damage;
        }

        /** The broker never forces the files of derived states, but by now the operating system has written them. */
        void losePowerDuringStart() throws IOException {
            for (var name : disk().list(SoleBroker.PARTITION.toString())) {
                if (name.contains(".")) {
                    var file = disk().open(FOLDER + name);
                    file.force();
                    file.release();
                }
            }
            broker.server.losePowerAtDiskOperation(1 + run.random().nextInt(200));
            broker.start();
            broker.server.losePower();
            broker.server.losePowerAtDiskOperation(Long.MAX_VALUE);
        }

        /** @param mayBeLost is asked only about records from before the damage, because their offsets can be used again */
        void startTwiceAndCompare(String nextProducers, Predicate<Written> mayBeLost) {
            assertThat(broker.start()).as("the first start succeeds").isTrue();
            producers.endAll();
            var excused = producers.committed.stream().filter(mayBeLost).toList();
            compare(excused);
            stopOrKill();
            assertThat(broker.start()).as("the second start succeeds").isTrue();
            compare(excused);
            producers.start(nextProducers);
            producers.work(30);
            producers.endAll();
            broker.simulation.runFor(5_000);                   // for compaction
            compare(excused);
        }

        private void compare(List<Written> excused) {
            var read = broker.readCommitted();
            assertThat(read).doesNotHaveDuplicates().isSubsetOf(producers.committed.stream().map(Written::value).toList());
            assertThat(producers.committed).filteredOn(record -> !read.contains(record.value()) && !isReplaced(record))
                    .as("committed records that are missing").isSubsetOf(excused);
        }

        private boolean isReplaced(Written record) {
            return isCompacted && producers.committed.stream()
                    .anyMatch(other -> other.key().equals(record.key()) && other.number() > record.number());
        }
    }
}
