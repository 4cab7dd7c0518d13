package brokerfromscratch.book.scripts;

import static brokerfromscratch.recording.Choice.right;
import static brokerfromscratch.recording.Choice.wrong;

import brokerfromscratch.recording.Recorder;
import brokerfromscratch.recording.Recording;
import brokerfromscratch.recording.Recording.Run;
import java.io.IOException;

/** Chapter 02: the power fails during a write, and the broker goes on with or without recovery. */
final class TornWrite {
    private static final long SEED = 1712;                 // with it, the power failure leaves 75 bytes

    private TornWrite() {}

    static Recording recording() {
        return Unchecked.get(() -> new Recording("The power fails during a write", run(true), run(false)));
    }

    private static Run run(boolean isNaive) throws IOException {
        var file = new TornFile(SEED);
        var recorder = new Recorder(file);
        file.appendAndForce("a");
        file.appendAndForce("b");
        recorder.step("The file has two batches of 100 bytes. Both are forced and acknowledged.",
            "a has 100 of 100 bytes at 0; b has 100 of 100 bytes at 100; acknowledged: a b");
        file.append("c");
        recorder.step("The broker appends `c`. It is not forced yet, so it is not acknowledged.",
            "c has 100 of 100 bytes at 200; acknowledged: a b");
        file.losePower();
        recorder.still("The power fails. Only 75 bytes of `c` have reached the disk, but its header still says 100.",
            "c has 75 of 100 bytes at 200; the file has 275 bytes");
        file.restart(!isNaive);
        if (isNaive) {
            recorder.step("The broker starts again. It does not read the file, and will continue where the file ends.",
                "the file has 275 bytes; next write at 275");
        } else {
            recorder.still("The broker starts again, and reads the file. `c` is incomplete, so it cuts the file off after `b`.",
                "the file has 200 bytes; next write at 200");
        }
        file.appendAndForce("d");
        recorder.step("The next batch, `d`, is appended, forced and acknowledged.",
            "d has 100 of 100 bytes at " + (isNaive ? 275 : 200) + "; acknowledged: a b d");
        file.read();
        file.read();
        recorder.step("A reader walks from header to header. It gets `a` and `b`.", "read: a b; reader at 100: valid");
        var question = "The reader goes on at byte 200. Whose bytes does it take for the next batch?";
        if (isNaive) {
            recorder.ask(question,
                wrong("Only c", "Only 75 bytes of `c` are there, but the reader trusts the header, which says 100."),
                right("c and d", "The header at 200 says 100 bytes, and nothing marks where `c` was torn."),
                wrong("Only d", "The reader cannot know that `d` begins at 275. It finds the header of `c`."));
        } else {
            recorder.ask(question,
                wrong("Only c", "The recovery has removed all of `c`, with its header."),
                wrong("c and d", "That happens without recovery. Here, the torn bytes were cut off first."),
                right("Only d", "The recovery has left only complete batches in the file."));
        }
        file.read();
        if (isNaive) {
            lose(file, recorder);
        } else {
            keep(file, recorder);
        }
        return recorder.run(isNaive ? "Without recovery" : "With recovery");
    }

    private static void lose(TornFile file, Recorder recorder) throws IOException {
        recorder.still("`d` stands directly after the torn `c`. So the reader takes its first 25 bytes for the end of `c`.",
            "reader at 200: wrong CRC; c has 75 of 100 bytes at 200; d has 100 of 100 bytes at 275; read: a b");
        file.read();
        recorder.step("Skipping `c` does not help, because byte 300 is inside `d`. An acknowledged reading is lost.",
            "reader at 300: no batch begins here; lost: d");
    }

    private static void keep(TornFile file, Recorder recorder) throws IOException {
        recorder.still("The new batch `d` begins exactly where `b` ends, so the reader finds its header, and gets it.",
            "reader at 200: valid; read: a b d");
        file.appendAndForce("c");
        file.read();
        recorder.step("`c` was never acknowledged, so its producer sends it again. Nothing is lost.",
            "acknowledged: a b d c; read: a b d c; lost: nothing");
    }
}
