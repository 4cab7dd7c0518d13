package minibroker.compaction;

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
    // lesson-member::step4[]
    /** The ending of an empty file that stands for an old file without a successor of the same name. */
    private static final String RETIRED = ".retired";

    // end::step4
    private FileSwap() {}

    /**
     * Replaces old files with all files in {@code log + "/cleaned"}. These are complete and closed, but not forced.
     *
     * @param log the folder of the log, such as {@code limits-0}
     * @param old names in that folder, such as {@code 260.log}. Consumers may have these files open, so they get the ending
     *     {@code .deleted}. The caller deletes them before the next swap
     */
    public static void replace(Storage disk, String log, List<String> old) throws IOException {
        // lesson::step4[todo="which one operation decides, and what must be on disk before it?"]
        // tag::replace[]
        var cleaned = log + "/cleaned";
        for (var name : disk.list(cleaned)) {
            var file = disk.open(cleaned + "/" + name);
            try {
                file.force();
            } finally {
                file.release();
            }
        }
        for (var name : old) {
            if (!disk.exists(cleaned + "/" + name)) {
                disk.open(cleaned + "/" + name + RETIRED).release();
            }
        }
        disk.forceDirectory(cleaned);
        disk.rename(cleaned, log + "/swap");
        recover(disk, log);
        // end::replace[]
        // end::step4
    }

    /** Completes or abandons a swap that a crash has interrupted. It is called at each start, also if there was no swap. */
    public static void recover(Storage disk, String log) throws IOException {
        // lesson::step4[todo="how far did the last run get? Only the disk can tell you"]
        // tag::recover[]
        var swap = log + "/swap";
        disk.delete(log + "/cleaned");
        if (!disk.exists(swap)) {
            return;
        }
        disk.forceDirectory(log);           // the decision, before any old file changes
        for (var name : disk.list(swap)) {
            var place = log + "/" + name.replace(RETIRED, "");
            if (disk.exists(place)) {
                disk.rename(place, place + ".deleted");
            }
            if (!name.endsWith(RETIRED)) {
                disk.rename(swap + "/" + name, place);
            }
        }
        disk.forceDirectory(log);           // the new names, before swap/ is deleted
        disk.delete(swap);
        disk.forceDirectory(log);           // swap/ must not come back
        // end::recover[]
        // end::step4
    }
}
