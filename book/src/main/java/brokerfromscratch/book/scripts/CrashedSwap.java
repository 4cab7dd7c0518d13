package brokerfromscratch.book.scripts;

import static brokerfromscratch.recording.Choice.right;
import static brokerfromscratch.recording.Choice.wrong;

import brokerfromscratch.recording.Recorder;
import brokerfromscratch.recording.Recording;
import brokerfromscratch.recording.Recording.Run;
import java.io.IOException;
import java.util.List;

/** Chapter 11: a broker is killed before the rename that decides a swap, and then after it. */
final class CrashedSwap {
    private CrashedSwap() {}

    static Recording recording() {
        return new Recording("Two crashes during a swap", Unchecked.get(CrashedSwap::run));
    }

    private static Run run() throws IOException {
        var folder = new CompactedFolder(11, List.of("a=1 b=1 c=1", "a=2 b=2 a=3", "b=3"));
        var recorder = new Recorder(folder);
        recorder.step("The log has three segments. A compaction will replace the first two with one.",
            "limits-0/ has 0.log 3.log 6.log; removed has nothing");
        var written = "cleaned/: 0.log (c=1 b=2 a=3) is open";
        folder.killWhen(written);
        folder.startCleaner();
        recorder.step("It writes the records that stay to a new file, in the folder `cleaned`.", written);
        recorder.still("The broker is killed while the new file is in `cleaned`. It has not touched the old files yet.",
            "limits-0/: the broker is killed; cleaned/ has 0.log; limits-0/ has 0.log 3.log 6.log");
        folder.restart();
        recorder.still("On restart, the broker deletes `cleaned`. The old log is intact, and only some work is lost.",
            "no other folder has nothing; limits-0/ has 0.log 3.log 6.log; limits-0/: 0.log (a=1 b=1 c=1) is final");
        var oneIsRemoved = "removed has 0.log.deleted";
        folder.killWhen(oneIsRemoved);
        folder.startCleaner();
        recorder.step("The compaction runs again. The empty file `3.retired` records that no new file is named `3.log`.",
            written + "; cleaned/: 3.retired (empty) is open");
        recorder.step("The broker forces the new files, and renames `cleaned` to `swap`.",
            "swap/ has 0.log 3.retired; limits-0/ has 0.log 3.log 6.log");
        recorder.still("The broker removes the first old file, and is killed again. This time, the new file is in `swap`.",
            "limits-0/: the broker is killed; limits-0/ has 3.log 6.log; swap/ has 0.log 3.retired; " + oneIsRemoved);
        recorder.ask("The log is neither the old one nor the new one. What does the broker do on restart?",
            wrong("It undoes the swap", "It cannot rely on the old files any more. It can rely on those in `swap`."),
            right("It finishes the swap", "The name `swap` proves that the new files are complete, and on the disk."));
        folder.restart();
        recorder.step("It finds `swap`, so it resumes the swap. It removes the other old file, which `3.retired` names.",
            "limits-0/ has 6.log; removed has 0.log.deleted 3.log.deleted");
        recorder.step("Then it moves the new file into the log.", "limits-0/: 0.log (c=1 b=2 a=3) is final; swap/ has 3.retired");
        recorder.still("The broker has finished the swap, and deletes the folder. The new log is in place.",
            "no other folder has nothing; limits-0/ has 0.log 6.log; limits-0/: 0.log (c=1 b=2 a=3) is final");
        return recorder.run("");
    }
}
