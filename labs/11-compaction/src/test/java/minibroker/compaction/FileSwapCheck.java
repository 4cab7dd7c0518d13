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
@DisplayName("Step 4: Swap the files")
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
            + ". Not all of them have a new file of the same name, and not every new file has an old one.");
        expect("what is in the folder besides the log, after replace", folder.leftovers()).toBe(List.of(),
            "The next swap would mistake it for its own.");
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
            expect("renaming " + e.getFile() + " to " + e.getOtherFile(), "access denied")
                .ifSo(SwapFolder.REPLACED.stream().anyMatch(name -> (SwapFolder.LOG + "/" + name).equals(e.getOtherFile())),
                    "the old file still has this name, and Windows does not replace an open file.")
                .ifSo(!e.getFile().contains("."), "a file in this folder was opened, and not released.")
                .toBe("it works", "Consumers have the old files open. Windows does not rename a file to the name of an open "
                    + "one, or a folder in which a file is open.");
        }
        expect("the log", folder.log()).toBe(SwapFolder.NEW, "Open files must make no difference.");
        var aside = folder.disk().list(SwapFolder.LOG).stream().filter(name -> name.endsWith(".deleted")).toList();
        expect("the old files", aside).toBe(SwapFolder.REPLACED.stream().map(name -> name + ".deleted").toList(),
            "Each old file stays, with the suffix .deleted. On Windows, a deleted file can keep its name as long as it is open.");
    }

    @Test
    @DisplayName("a kill at any moment leaves the old log or the new one")
    @Must("kill")
    void killed() throws IOException {
        crashOnce(KILL, 1, "The process was killed during replace, and then recover ran. Until the decision, the old log must "
            + "be complete. After it, recover has only the disk to tell old files from new ones.");
    }

    @Test
    @DisplayName("a second kill, during recover, leaves the old log or the new one")
    @Must("kill")
    void killedTwice() throws IOException {
        crashTwice(KILL, 1, "The process was killed during replace, and again during recover, so the next recover repeats some "
            + "steps. A folder is deleted file by file.");
    }

    @Test
    @DisplayName("a power loss at any moment leaves the old log or the new one")
    @Must("power")
    void powerLost() throws IOException {
        crashOnce(POWER_LOSS, SEEDS, "The power failed during replace, and then recover ran. That can undo any change of a "
            + "name that was not forced, and keep a later one, even in cleaned/.");
    }

    @Test
    @DisplayName("a kill, and then a power loss during recover, leave the old log or the new one")
    @Must("power")
    void killedThenPowerLost() throws IOException {
        crashTwice(POWER_LOSS, SEEDS / 4, "After a kill, recover sees changes that were never forced. A power loss during "
            + "recover can still undo them, and keep later ones.");
    }

    @Test
    @DisplayName("a power loss after replace has returned changes nothing")
    @Must("power")
    void staysSwapped() throws IOException {
        for (int seed = 0; seed < SEEDS; seed++) {
            var folder = SwapFolder.onLinux(seed);
            folder.replace();
            folder.crash(POWER_LOSS);
            expect("the log", folder.log()).toBe(SwapFolder.NEW,
                "replace had returned when the power failed. Only bytes and names that were forced are certain.");
            expect("what is in the folder besides the log", folder.leftovers()).toBe(List.of(),
                "replace had returned when the power failed. A deletion that was not forced can be undone, and then a start "
                    + "repeats the swap.");
        }
    }

    private static void crashOnce(SwapFolder.Crash crash, int seeds, String facts) throws IOException {
        var more = true;
        for (int operation = 1; more; operation++) {
            for (int seed = 0; seed < seeds; seed++) {
                var folder = SwapFolder.onLinux(operation * seeds + seed);
                more = folder.interrupt(folder::replace, operation, crash);
                expectOldOrNew(folder, facts);
            }
        }
    }

    /** Combines a kill at each operation of replace with a crash at each operation of recover. */
    private static void crashTwice(SwapFolder.Crash crash, int seeds, String facts) throws IOException {
        var seed = 0;
        var moreInReplace = true;
        for (int first = 1; moreInReplace; first++) {
            var moreInRecover = true;
            for (int attempt = 0; moreInRecover; attempt++) {
                var folder = SwapFolder.onLinux(seed++);
                moreInReplace = folder.interrupt(folder::replace, first, KILL);
                moreInRecover = folder.interrupt(folder::recover, 1 + attempt / seeds, crash);
                expectOldOrNew(folder, facts);
            }
        }
    }

    private static void expectOldOrNew(SwapFolder folder, String facts) throws IOException {
        try {
            folder.recover();
        } catch (IOException e) {
            throw new CheckFailure("recover", "no exception", e + ", after\n" + folder.events(),
                "recover must work with whatever the runs before it have left on the disk.");
        }
        var log = folder.log();
        expect("the log", log + ", after\n" + folder.events())
            .ifSo(log.replace("damaged", "new").equals(SwapFolder.NEW) && folder.events().contains("the power fails"),
                "the bytes of a new file are not forced before the decision. Forcing a folder saves only names.")
            .toSatisfy(log.equals(SwapFolder.OLD) || log.equals(SwapFolder.NEW), SwapFolder.OLD + " or\n" + SwapFolder.NEW,
                facts);
        expect("what is in the folder besides the log, after recover", folder.leftovers()).toBe(List.of(),
            "The next swap would mistake it for its own. These events have left it there:\n" + folder.events());
    }

    @RandomCheck
    void randomCalls() {
        RandomCalls.check(FileSwapCalls.class, 23);
    }
}
