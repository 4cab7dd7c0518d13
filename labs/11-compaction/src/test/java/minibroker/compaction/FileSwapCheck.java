package minibroker.compaction;

import static brokerfromscratch.testkit.check.Expect.expect;

import brokerfromscratch.testkit.check.CheckFailure;
import brokerfromscratch.testkit.check.Must;
import brokerfromscratch.testkit.check.RandomCheck;
import brokerfromscratch.testkit.check.Step;
import brokerfromscratch.testkit.random.RandomCalls;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@Step(4)
@DisplayName("Swap the files")
class FileSwapCheck {
    private static final int SEEDS = 40;
    private static final SwapFolder.Crash KILL = SwapFolder.Crash.KILL;
    private static final SwapFolder.Crash POWER_LOSS = SwapFolder.Crash.POWER_LOSS;

    @Test
    @DisplayName("without a crash, the log has the new files, and those that were not compacted")
    @Must("swap")
    void swaps() throws IOException {
        var folder = SwapFolder.onLinux(0);
        folder.replace();
        expect("the log", folder.log()).toBe(SwapFolder.NEW, "The old files are " + SwapFolder.REPLACED
            + ". Not each of them has a new file of the same name, and not each new file has an old one.");
        expect("what else is in the folder", folder.leftovers()).toBe(List.of(), "The next swap would take it for its own.");
    }

    @Test
    @DisplayName("the swap works on Windows while consumers read the old files")
    @Must("windows")
    void onWindows() throws IOException {
        var folder = new SwapFolder(0);
        for (var name : SwapFolder.REPLACED) {
            folder.disk().open(SwapFolder.LOG + "/" + name);
        }
        try {
            folder.replace();
        } catch (AccessDeniedException e) {
            throw new CheckFailure("renaming " + e.getFile() + " to " + e.getOtherFile(), "it works", "access denied",
                e.getOtherFile().endsWith(".log") ? "Windows does not replace an open file. Give the old one another name first."
                    : "Windows does not rename a folder in which a file is open. Release each file that you open.");
        }
        expect("the log", folder.log()).toBe(SwapFolder.NEW, "Open files must make no difference.");
        var aside = folder.disk().list(SwapFolder.LOG).stream().filter(name -> name.endsWith(".deleted")).toList();
        expect("the old files", aside).toBe(SwapFolder.REPLACED.stream().map(name -> name + ".deleted").toList(),
            "Rename them, and do not delete them. On Windows, a deleted file can keep its name as long as it is open.");
    }

    @Test
    @DisplayName("a kill at any moment leaves the old log or the new one")
    @Must("kill")
    void killed() throws IOException {
        crashOnce(KILL, 1, "Change no old file before the decision. After it, recover must find on disk which old files go, "
            + "and must not take a new file that was moved already for an old one.");
    }

    @Test
    @DisplayName("a second kill, during recover, leaves the old log or the new one")
    @Must("kill")
    void killedTwice() throws IOException {
        crashTwice(KILL, 1, "It must be safe to repeat each step of recover. A folder is deleted file by file.");
    }

    @Test
    @DisplayName("a power loss at any moment leaves the old log or the new one")
    @Must("power")
    void powerLost() throws IOException {
        crashOnce(POWER_LOSS, SEEDS, "A power loss can undo one change of a name, and keep a later one. Force the folder "
            + "between two changes whose order matters. The names in cleaned/ need that, too.");
    }

    @Test
    @DisplayName("a kill, and then a power loss during recover, leave the old log or the new one")
    @Must("power")
    void killedThenPowerLost() throws IOException {
        crashTwice(POWER_LOSS, SEEDS / 4, "After a kill, recover sees changes that were never forced. Force the decision before "
            + "you rely on it, and the new names before you remove it.");
    }

    @Test
    @DisplayName("a power loss after replace has returned changes nothing")
    @Must("power")
    void staysSwapped() throws IOException {
        for (int seed = 0; seed < SEEDS; seed++) {
            var folder = SwapFolder.onLinux(seed);
            folder.replace();
            folder.crash(POWER_LOSS);
            expect("the log", folder.log()).toBe(SwapFolder.NEW, "Force the bytes of the new files, and their names.");
            expect("what else is in the folder", folder.leftovers()).toBe(List.of(),
                "A deletion must be forced, too. Otherwise a start repeats the swap, on a log that may have changed since.");
        }
    }

    private static void crashOnce(SwapFolder.Crash crash, int seeds, String suspicion) throws IOException {
        var more = true;
        for (int operation = 1; more; operation++) {
            for (int seed = 0; seed < seeds; seed++) {
                var folder = SwapFolder.onLinux(operation * seeds + seed);
                more = folder.interrupt(folder::replace, operation, crash);
                expectOldOrNew(folder, suspicion);
            }
        }
    }

    /** Combines a kill at each operation of replace with a crash at each operation of recover. */
    private static void crashTwice(SwapFolder.Crash crash, int seeds, String suspicion) throws IOException {
        var seed = 0;
        var moreInReplace = true;
        for (int first = 1; moreInReplace; first++) {
            var moreInRecover = true;
            for (int attempt = 0; moreInRecover; attempt++) {
                var folder = SwapFolder.onLinux(seed++);
                moreInReplace = folder.interrupt(folder::replace, first, KILL);
                moreInRecover = folder.interrupt(folder::recover, 1 + attempt / seeds, crash);
                expectOldOrNew(folder, suspicion);
            }
        }
    }

    private static void expectOldOrNew(SwapFolder folder, String suspicion) throws IOException {
        try {
            folder.recover();
        } catch (IOException e) {
            throw new CheckFailure("recover", "no exception", e + ", after\n" + folder.events(),
                "The run before may have done this step already. Look whether a file exists before you use it.");
        }
        var log = folder.log();
        if (!log.equals(SwapFolder.OLD) && !log.equals(SwapFolder.NEW)) {
            throw new CheckFailure("the log", SwapFolder.OLD + " or\n" + SwapFolder.NEW, log + ", after\n" + folder.events(),
                log.contains("damaged") ? "Forcing a folder saves only names. Force each new file before the decision."
                    : suspicion);
        }
        expect("what else is in the folder after recover", folder.leftovers()).toBe(List.of(),
            "The next swap would take it for its own.");
    }

    @RandomCheck
    void randomCalls() {
        RandomCalls.check(FileSwapCalls.class, 23);
    }
}
