package minibroker.compaction;

import static minibroker.runtime.TodoError.todo;

import java.io.IOException;
import java.util.List;
import minibroker.runtime.Storage;

/**
 * Replaces some files of a log with new ones. The log consists of the files in its folder whose names end in {@code .log}.
 *
 * <p><b>Invariant:</b> after a crash at any moment and {@link #recover}, the log has all old files or all new ones.
 *
 * <p>This is the swap alone, for lab 11. The broker uses {@code SegmentSwap} of layer 03, which also moves indexes, and lets the
 * worker wait for the disk.
 */
public final class FileSwap {
    private FileSwap() {}

    /**
     * Replaces old files with all files in {@code log + "/cleaned"}. These are complete and closed, but not forced.
     *
     * @param log the folder of the log, such as {@code limits-0}
     * @param old names in that folder, such as {@code 260.log}. Consumers may have these files open, so they get the ending
     *     {@code .deleted}. The caller deletes them before the next swap
     */
    public static void replace(Storage disk, String log, List<String> old) throws IOException {
        throw todo("Lab 11, step 4: which one operation decides, and what must be on disk before it?");
    }

    /** Completes or abandons a swap that a crash has interrupted. It is called at each start, also if there was no swap. */
    public static void recover(Storage disk, String log) throws IOException {
        throw todo("Lab 11, step 4: how far did the last run get? Only the disk can tell you");
    }
}
