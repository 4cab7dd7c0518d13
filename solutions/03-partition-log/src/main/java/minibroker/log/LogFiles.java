package minibroker.log;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import minibroker.runtime.Storage;
import minibroker.segment.Segment;
import minibroker.segment.SegmentNames;

/**
 * The directory of one partition: creates, lists, renames and deletes its files. It does not know what is in them.
 *
 * <p>A segment is removed in two steps. First its files are renamed, which is fast, and the next start ignores them. Later the
 * worker deletes them. Derived states may have files of their own for each segment, which are removed with it.
 */
final class LogFiles {
    private final Storage storage;
    private final String directory;
    private final Set<String> stateSuffixes;
    private final Salvage salvage;
    private boolean hadSeveral;              // segments at the last listing, and none was removed since
    private long creations;                  // segments created since the start
    private long creationsForced;            // how many of them have durable names
    private BackgroundSwap swap;             // null unless one is in progress

    LogFiles(Storage storage, String directory, Set<String> stateSuffixes) {
        this(storage, directory, stateSuffixes, new Salvage(false, 0, 0, List.of()));
    }

    LogFiles(Storage storage, String directory, Set<String> stateSuffixes, Salvage salvage) {
        this.salvage = salvage;
        this.storage = storage;
        this.directory = directory;
        this.stateSuffixes = stateSuffixes;
    }

    /** The files of a removed segment: renamed, but not deleted yet. */
    record RemovedFiles(Segment segment, List<String> stateFiles) {}

    Storage storage() {
        return storage;
    }

    String directory() {
        return directory;
    }

    Set<String> stateSuffixes() {
        return stateSuffixes;
    }

    /** Returns what recovery does with sound batches that it removes from these files. */
    Salvage salvage() {
        return salvage;
    }

    /** Returns a directory inside this one, for the same kinds of files. */
    LogFiles inside(String name) {
        return new LogFiles(storage, path(name), stateSuffixes);
    }

    String path(String name) {
        return directory + "/" + name;
    }

    List<String> names() throws IOException {
        return storage.list(directory);
    }

    /**
     * Creates an empty segment. The name of the first segment must be durable before there is a second one: if a power loss lost
     * only the first, the log would begin in the middle, and nothing would show that. Usually the worker has forced it by then.
     * If a later segment is lost, recovery finds the gap.
     */
    Segment create(long baseOffset, LogSettings settings) throws IOException {
        if (hasUnforcedCreations() && hasOneSegment()) {
            forceNamesNow();
        }
        creations++;
        return Segment.create(storage, directory, baseOffset, limits(settings));
    }

    /** Avoids listing the directory for each new segment, because there may be thousands. */
    private boolean hasOneSegment() throws IOException {
        if (hadSeveral) {
            return false;
        }
        var count = baseOffsets(SegmentNames.LOG).size();
        hadSeveral = count > 1;
        return count == 1;
    }

    Segment open(long baseOffset, LogSettings settings) throws IOException {
        return Segment.open(storage, directory, baseOffset, limits(settings));
    }

    static Segment.Limits limits(LogSettings settings) {
        return new Segment.Limits(settings.indexIntervalBytes(), settings.segmentIndexBytes());
    }

    /** Returns the base offsets of all files with this suffix, such as {@code .log}, in ascending order. */
    List<Long> baseOffsets(String suffix) throws IOException {
        var offsets = new TreeSet<Long>();
        for (var name : names()) {
            var baseOffset = SegmentNames.baseOffsetOf(name);
            if (baseOffset.isPresent() && name.equals(SegmentNames.of(baseOffset.getAsLong(), suffix))) {
                offsets.add(baseOffset.getAsLong());
            }
        }
        return new ArrayList<>(offsets);
    }

    /** Sets the swap that is in progress, or null. */
    void swapping(BackgroundSwap inProgress) {
        swap = inProgress;
    }

    boolean isSwapping() {
        return swap != null;
    }

    /** Must be called before the log loses records, see {@link BackgroundSwap}. */
    void settleSwap() throws IOException {
        if (swap != null) {
            swap.settle();
        }
    }

    /** Removes a segment: renames its files and those of derived states, so that the next start ignores them. */
    RemovedFiles remove(Segment segment) throws IOException {
        settleSwap();
        hadSeveral = false;
        var suffix = freeSuffix(segment.baseOffset());
        segment.changeSuffix(suffix);
        return new RemovedFiles(segment, addSuffix(segment.baseOffset(), stateSuffixes, suffix));
    }

    /** Removes a segment before another one takes its name. The files of derived states stay, because they are valid for both. */
    RemovedFiles makeWay(Segment segment) throws IOException {
        segment.changeSuffix(freeSuffix(segment.baseOffset()));
        return new RemovedFiles(segment, List.of());
    }

    /**
     * Returns {@code .deleted}, or {@code .2.deleted} and so on if an earlier segment with this base offset has that suffix. Its
     * file may still be open, and Windows does not replace an open file.
     */
    private String freeSuffix(long baseOffset) {
        var suffix = SegmentNames.DELETED;
        for (int number = 2; storage.exists(path(SegmentNames.of(baseOffset, SegmentNames.LOG + suffix))); number++) {
            suffix = "." + number + SegmentNames.DELETED;
        }
        return suffix;
    }

    /** Removes a segment during a start, before any is open. Files that were already renamed are left as they are. */
    void removeUnopened(long baseOffset) throws IOException {
        addSuffix(baseOffset, List.of(SegmentNames.LOG, SegmentNames.INDEX, SegmentNames.TIME_INDEX), SegmentNames.DELETED);
        addSuffix(baseOffset, stateSuffixes, SegmentNames.DELETED);
    }

    private List<String> addSuffix(long baseOffset, Collection<String> kinds, String suffix) throws IOException {
        var renamed = new ArrayList<String>();
        for (var kind : kinds) {
            var path = path(SegmentNames.of(baseOffset, kind));
            if (storage.exists(path)) {
                storage.rename(path, path + suffix);
                renamed.add(path + suffix);
            }
        }
        return renamed;
    }

    /** Deletes the files of removed segments. Slices that were handed out stay readable. Also called by the worker thread. */
    void delete(List<RemovedFiles> gone) throws IOException {
        try {
            storage.forceDirectory(directory);         // otherwise a power loss could undo a rename but keep a deletion
            for (var one : gone) {
                one.segment().delete();
                for (var path : one.stateFiles()) {
                    storage.delete(path);
                }
            }
        } finally {
            gone.forEach(one -> one.segment().release());      // also if the directory was deleted in the meantime
        }
    }

    /** Makes the name of this directory durable, which is an entry in the data directory, and the id of its topic. */
    Void forceDirectory() throws IOException {
        new PartitionDirectory(storage, directory).forceId();
        storage.forceDirectory("");
        return null;
    }

    /** Returns how many segments were created here, for {@link #creationsForced}. Event-loop thread only. */
    long creations() {
        return creations;
    }

    /** Reports that the names of the first {@code count} segments are durable: a force that began after that has ended. */
    void creationsForced(long count) {
        creationsForced = Math.max(creationsForced, count);
    }

    boolean hasUnforcedCreations() {
        return creations > creationsForced;
    }

    /** Does the same as {@link #forceNames} on the event loop, which waits for the disk. */
    void forceNamesNow() throws IOException {
        forceNames();
        creationsForced(creations);
    }

    /** Makes new and renamed files survive a power loss. */
    Void forceNames() throws IOException {
        storage.forceDirectory(directory);
        return null;
    }
}
