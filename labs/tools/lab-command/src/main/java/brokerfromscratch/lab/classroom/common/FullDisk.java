package brokerfromscratch.lab.classroom.common;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.UUID;

/** Ends a run of {@code grade} before it has changed a mark, because a result from a full disk would blame the hand-in. */
public final class FullDisk extends RuntimeException {
    /** Holds the sources and classes of a usual submission several times. */
    private static final int ROOM_FOR_WORK = 4 << 20;

    public FullDisk(Path folder, IOException cause) {
        super(("cannot write to %s (%s). No mark has changed.%nMake room on that disk, check that you may write there, and run "
            + "this command again.").formatted(folder, cause.getMessage()), cause);
    }

    public static void ruleOut(Path folder) {
        ruleOut(folder, ROOM_FOR_WORK);
    }

    /** Writes so many bytes and deletes them again. The free space that a disk reports doesn't show a user's quota. */
    public static void ruleOut(Path folder, int bytes) {
        var probe = folder.resolve("." + UUID.randomUUID());
        try {
            try {
                TextFiles.write(probe, new byte[bytes]);
            } finally {
                Files.deleteIfExists(probe);
            }
        } catch (IOException e) {
            throw new FullDisk(folder, e);
        }
    }
}
