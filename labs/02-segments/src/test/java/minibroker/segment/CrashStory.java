package minibroker.segment;

import static brokerfromscratch.testkit.check.Expect.expect;
import static minibroker.segment.Readings.DIRECTORY;
import static minibroker.segment.Readings.SPARSE;
import static minibroker.segment.Readings.batch;
import static minibroker.segment.Readings.header;

import brokerfromscratch.testkit.story.SeededStory;
import brokerfromscratch.testkit.story.SimulatedStage;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/** Appends to a segment, forces it now and then, loses power, recovers it, and continues, several times. */
final class CrashStory implements SeededStory<CrashStory.Action> {
    /** One step. */
    sealed interface Action {}

    record Append(int readings) implements Action {}

    record Force() implements Action {}

    record LosePower() implements Action {}

    @Override
    public List<Action> steps(long seed) {
        var random = new SplittableRandom(seed);
        var steps = new ArrayList<Action>();
        for (int i = 0; i < 25; i++) {
            var dice = random.nextInt(10);
            steps.add(dice == 0 ? new LosePower() : dice <= 2 ? new Force() : new Append(1 + random.nextInt(6)));
        }
        steps.add(new LosePower());
        return steps;
    }

    @Override
    public String describe(Action deed) {
        if (deed instanceof Append append) {
            return "append a batch of " + append.readings() + " readings";
        }
        return deed instanceof Force ? "force" : "the power fails; open and recover";
    }

    @Override
    public void play(List<Action> steps, SimulatedStage stage) throws IOException {
        new Comparison(stage).live(steps);
    }

    /** Compares the segment with the batches {@code written}. The first {@code forced} of them must survive everything. */
    private static final class Comparison {
        private final SimulatedStage stage;
        private final List<Long> written = new ArrayList<>();
        private int forced;
        private Segment segment;

        Comparison(SimulatedStage stage) throws IOException {
            this.stage = stage;
            stage.disk().createDirectory(DIRECTORY);
            stage.disk().forceDirectory("");
            this.segment = Segment.create(stage.disk(), DIRECTORY, 0, SPARSE);
        }

        void live(List<Action> steps) throws IOException {
            for (var step : steps) {
                if (step instanceof Append append) {
                    append(append.readings());
                } else if (step instanceof Force) {
                    segment.force();
                    forced = written.size();
                } else {
                    loseAndRecover();
                }
            }
        }

        private void append(int readings) throws IOException {
            var batch = batch(segment.nextOffset(), readings);
            written.add(segment.nextOffset());
            segment.append(batch.duplicate(), List.of(header(batch)));
        }

        private void loseAndRecover() throws IOException {
            stage.losePower();
            segment = Segment.open(stage.disk(), DIRECTORY, 0, SPARSE);
            var kept = new ArrayList<Long>();
            segment.recover((header, position) -> kept.add(header.baseOffset()));
            stage.say("recovered %d of %d batches, %d were forced", kept.size(), written.size(), forced);
            expect("batches after the power loss", kept).toSatisfy(isBeginning(kept), written + " or a beginning of it",
                "The batches after recovery must be the first ones that were written, without a gap.");
            expect("batches after the power loss", kept.size()).toSatisfy(kept.size() >= forced, "at least the " + forced
                + " that were forced", "A batch that was forced survives a power loss.");
            expect("sizeBytes()", segment.sizeBytes())
                .toBe(segment.file().size(), "This is the size of the file. After recovery, it has only complete batches.");
            written.subList(kept.size(), written.size()).clear();
            segment.force();
            forced = written.size();
        }

        private boolean isBeginning(List<Long> kept) {
            return kept.size() <= written.size() && written.subList(0, kept.size()).equals(kept);
        }
    }
}
