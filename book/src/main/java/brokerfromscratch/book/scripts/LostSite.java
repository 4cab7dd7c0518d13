package brokerfromscratch.book.scripts;

import static brokerfromscratch.recording.Choice.right;
import static brokerfromscratch.recording.Choice.wrong;

import brokerfromscratch.recording.Recorder;
import brokerfromscratch.recording.Recording;
import brokerfromscratch.recording.Recording.Run;

/** Chapter 29: east is lost, and the monitor and the ship move to west. */
final class LostSite {
    private LostSite() {}

    static Recording recording() {
        return new Recording("East is lost", run(true), run(false));
    }

    private static Run run(boolean isNaive) {
        var fleet = new Fleet();
        var recorder = new Recorder(fleet);
        loseEast(fleet, recorder);
        if (isNaive) {
            skip(fleet, recorder);
        } else {
            repeat(fleet, recorder);
        }
        fleet.measure("a6");
        fleet.gateway.upload(10_000);
        recorder.step("The ship has a new reading, `a6`, and east does not answer.",
            "the ship keeps a5 a6; east does not answer");
        fleet.gateway.upload(40_000);
        fleet.gateway.upload(45_000);
        recorder.step("After 30 seconds, the ship switches to west. It sends `a5` again, because west does not have it.",
            "west answers; readings at west has a5@3 a6@4");
        fleet.read(2);
        recorder.still(isNaive ? "The ship has sent west the missing readings. West has all six, but `a3` is never counted."
            : "The ship has sent west the missing readings. The monitor has counted each reading once.",
            "readings at west has a5@3 a6@4; counted: a1 a2 " + (isNaive ? "a4 a5 a6; skipped: a3" : "a3 a4 a5 a6"));
        return recorder.run(isNaive ? "The same offset" : "A translated offset");
    }

    private static void loseEast(Fleet fleet, Recorder recorder) {
        var east = fleet.sites.east;
        fleet.measure("a1", "a2", "a3", "a4", "a5");
        fleet.gateway.upload(0);
        recorder.step("East has acknowledged five readings, at offsets 1 to 5. The ship keeps them anyway.",
            "east answers; readings at east has a1@1 a2@2 a3@3 a4@4 a5@5; the ship keeps a1 a2 a3 a4 a5");
        east.mirror(0, 1);
        east.sync(0);
        east.mirror(0, 3);
        fleet.gateway.upload(5_000);
        recorder.step("The mirror copies four, and notes both offsets of `a1`: a sync. The ship forgets what both sites have.",
            "east.readings at west has a1@0 a2@1 a3@2 a4@3; sync: 1 is 0; the ship keeps a5");
        fleet.read(2);
        recorder.step("At east, the monitor counts `a1` and `a2`. Its next offset is 3.",
            "counted: a1 a2; the monitor is at 3 in readings at east");
        fleet.loseEast();
        recorder.still("East is lost before the mirror has copied `a5`. The small numbers are offsets, and west's are different.",
            "east is lost; east.readings at west has a1@0 a2@1 a3@2 a4@3; the monitor is at 3 in readings at east");
    }

    private static void skip(Fleet fleet, Recorder recorder) {
        recorder.ask("The monitor continues at west, with the same offset. Which reading does it get first?",
            wrong("a2", "That is where a translated offset leads. At west, `a2` has offset 1."),
            wrong("a3", "It needs `a3`, but that has offset 3 only at east. At west, it has 2."),
            right("a4", "The copy began at offset 0, so each reading has a smaller offset there."));
        fleet.moveWithSameOffset();
        recorder.step("At west, offset 3 is `a4`. The monitor skips `a3`, without an error.",
            "the monitor is at 3 in east.readings at west; east.readings at west has a1@0 a2@1 a3@2 a4@3; skipped: a3");
        fleet.read(3);
        recorder.step("It counts `a4`, and waits for more.", "counted: a1 a2 a4");
    }

    private static void repeat(Fleet fleet, Recorder recorder) {
        recorder.ask("The monitor knows only its offset and the sync, and must skip nothing. Where does it continue at west?",
            right("At a2", "To read one again is the price for skipping none."),
            wrong("At a3", "That would be ideal, and you can see it. But the monitor cannot know that no offsets were left out."),
            wrong("At a4", "That is its old offset, 3. It would skip `a3`."));
        fleet.moveWithTranslation();
        recorder.still("The sync proves only that the monitor has read `a1`. So it continues after that, at `a2`.",
            "the monitor is at 1 in east.readings at west; east.readings at west has a1@0 a2@1 a3@2 a4@3; skipped: nothing");
        fleet.read(3);
        recorder.step("It reads `a2` again, recognises it by its number, and counts only `a3` and `a4`.",
            "the monitor is at 4 in east.readings at west; counted: a1 a2 a3 a4");
    }
}
