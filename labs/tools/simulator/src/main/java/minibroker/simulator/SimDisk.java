package minibroker.simulator;

import java.io.Closeable;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.AccessDeniedException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.function.LongSupplier;
import java.util.zip.CRC32C;
import minibroker.runtime.Storage;
import minibroker.runtime.StorageFile;

/**
 * A disk in memory that simulates crashes. After {@link #kill}, every written byte and every name is still there. After
 * {@link #losePower}, only what was forced is certain to be there. Everything else survives at random: each 512-byte sector,
 * a file length between the forced and the written one, and each creation, renaming or deletion that was not forced in its
 * directory. So a new file may vanish although its bytes were forced.
 *
 * <p>Simplified: a file has at most 2 GiB. There are no links, times or owners. A force that failed may be repeated, while
 * on Linux the second one may wrongly report success (known as "fsyncgate").
 */
public final class SimDisk implements Storage {
    private final String name;
    private final SplittableRandom random;
    private final Trace trace;
    private final LongSupplier wallMs;
    private Directory root = new Directory(Comparator.naturalOrder());
    private final List<Directory.Change> unforced = new ArrayList<>();
    private final TreeSet<String> locks = new TreeSet<>();
    private final CRC32C crc = new CRC32C();
    private long capacityBytes = 1L << 40;
    private long usedBytes;
    private boolean failNextForce;
    private boolean broken;
    private int mostOpenFiles = Integer.MAX_VALUE;
    private int openFiles;
    private boolean renamesOpenFiles;
    private boolean keepsOnlyForced;
    private boolean off;
    private int generation;            // number of processes that have died on this disk
    private long operationsToCrash;    // 0 if no crash is planned
    private Runnable crash;

    /** Creates a disk for tests that need neither network nor time. */
    public SimDisk(long seed) {
        this("disk", new SplittableRandom(seed), new Trace(), () -> 0);
    }

    SimDisk(String name, SplittableRandom random, Trace trace, LongSupplier wallMs) {
        this.name = name;
        this.random = random;
        this.trace = trace;
        this.wallMs = wallMs;
    }

    // ---- faults ----

    /** Ends the process that used this disk. Its open files and locks are gone, but no data is lost. */
    public void kill() {
        generation++;
        locks.clear();
        openFiles = 0;
        operationsToCrash = 0;
        off = true;
        usedBytes = recount(root);         // deleted files that were only kept open are gone
    }

    /** Ends the process, and loses a random part of what it had not forced. */
    public void losePower() {
        kill();
        var survival = drawPowerLoss();
        for (var change : unforced) {
            if (survival.next(random) && change.stillApplies()) {
                change.makeDurable();
            }
        }
        unforced.clear();
        root.losePower(random, this::drawPowerLoss);
        usedBytes = recount(root);
    }

    /** Makes each power loss the worst case, in which nothing survives that was not forced. */
    public void keepOnlyForced() {
        keepsOnlyForced = true;
    }

    private PowerLoss drawPowerLoss() {
        return keepsOnlyForced ? PowerLoss.NONE : PowerLoss.draw(random);
    }

    /**
     * Makes the disk usable for a new process. {@link SimNode#boot} calls this; a test that has only a disk must call it
     * itself.
     */
    public void plugIn() {
        off = false;
    }

    /**
     * Plans a crash. The {@code n}-th changing operation from now (1 is the next) is not performed; instead, {@code crash}
     * runs and {@link SimulatedCrash} is thrown.
     */
    public void crashAt(long n, Runnable crash) {
        this.operationsToCrash = n;
        this.crash = crash;
    }

    /** Limits the size of the disk. Writes beyond it fail with "No space left on device". */
    public void capacityBytes(long capacityBytes) {
        this.capacityBytes = capacityBytes;
    }

    /** Makes the next force of a file fail. Its bytes stay unforced. */
    public void failNextForce() {
        failNextForce = true;
    }

    /** Makes every change fail with "Input/output error", or work again. What is on the disk stays, and can be read. */
    public void broken(boolean isBroken) {
        broken = isBroken;
    }

    /** Limits the number of open files. Opening another one fails with "Too many open files". */
    public void mostOpenFiles(int most) {
        mostOpenFiles = most;
    }

    /** Makes an empty disk take {@code Readings} and {@code readings} for one name, as the disks of macOS and Windows do. */
    public void ignoreCase() {
        root = new Directory(String.CASE_INSENSITIVE_ORDER);
    }

    /**
     * Makes the disk replace open files, and rename directories in which a file is open, as Linux does. Windows refuses both, and
     * so does this disk by default. Any disk gives an open file a new name that is free.
     */
    public void renameOpenFiles() {
        renamesOpenFiles = true;
    }

    /** Returns how many files the process has open. */
    public int openFiles() {
        return openFiles;
    }

    // ---- Storage ----

    @Override
    public StorageFile open(String name) throws IOException {
        checkPower();
        var place = place(name);
        var inode = place.inode();
        if (openFiles >= mostOpenFiles) {
            throw new IOException("Too many open files: " + name + " on the " + location());
        }
        if (inode == null) {
            inode = new FileContent();
            beforeChange("create", name, 0);
            change(null, place, inode);
        }
        if (inode instanceof FileContent content) {
            openFiles++;
            return new SimFile(this, name, content, generation);
        }
        throw new FileNotFoundException(name + " (Is a directory)");
    }

    @Override
    public long lastModifiedMs(String name) throws IOException {
        checkPower();
        if (place(name).inode() instanceof FileContent content) {
            return content.lastModifiedMs;
        }
        throw new NoSuchFileException(name);
    }

    @Override
    public boolean exists(String name) {
        checkPower();
        try {
            return name.isEmpty() || place(name).inode() != null;
        } catch (NoSuchFileException e) {
            return false;
        }
    }

    @Override
    public List<String> list(String directory) throws IOException {
        checkPower();
        return directory(directory).entries.keySet().stream().sorted().toList();
    }

    @Override
    public void createDirectory(String name) throws IOException {
        checkPower();
        if (name.isEmpty()) {
            return;
        }
        var slash = name.lastIndexOf('/');
        if (slash > 0) {
            createDirectory(name.substring(0, slash));
        }
        var place = place(name);
        if (place.inode() == null) {
            beforeChange("mkdir", name, 0);
            change(null, place, new Directory(place.directory.entries.comparator()));
        }
    }

    @Override
    public void delete(String name) throws IOException {
        checkPower();
        if (exists(name)) {
            if (place(name).inode() instanceof Directory directory) {
                for (var child : List.copyOf(directory.entries.keySet())) {
                    delete(name + "/" + child);
                }
            }
            beforeChange("delete", name, 0);
            change(place(name), null, place(name).inode());
        }
    }

    @Override
    public void rename(String from, String to) throws IOException {
        checkPower();
        var source = place(from);
        var target = place(to);
        if (source.inode() == null) {
            throw new NoSuchFileException(from);
        }
        if (target.inode() instanceof Directory directory && !directory.entries.isEmpty()) {
            throw new DirectoryNotEmptyException(to);
        }
        if (!renamesOpenFiles && (isOpen(target.inode()) || source.inode() instanceof Directory && isOpen(source.inode()))) {
            throw new AccessDeniedException(from, to, "a file is open, and Windows does not allow this");
        }
        beforeChange("rename", from + " to " + to, 0);
        change(source, target, source.inode());
    }

    private static boolean isOpen(Inode inode) {
        return inode instanceof Directory directory
                ? directory.entries.values().stream().anyMatch(SimDisk::isOpen)
                : inode instanceof FileContent content && content.handles > 0;
    }

    @Override
    public void forceDirectory(String directory) throws IOException {
        checkPower();
        var forced = directory(directory);
        beforeChange("forcedir", directory, 0);
        unforced.removeIf(change -> {
            if (change.touches(forced)) {
                change.makeDurable();
            }
            return change.touches(forced);
        });
    }

    @Override
    public Closeable lock(String name) throws IOException {
        open(name).release();
        if (!locks.add(name)) {
            throw new IOException("another broker uses this directory: it holds the lock file " + location() + "/" + name);
        }
        return () -> locks.remove(name);
    }

    @Override
    public long totalBytes() {
        return capacityBytes;
    }

    @Override
    public long usableBytes() {
        return Math.max(0, capacityBytes - usedBytes);
    }

    @Override
    public String location() {
        return "simulated disk of " + name;
    }

    // ---- for SimFile ----

    void append(String file, FileContent content, ByteBuffer bytes) throws IOException {
        var wanted = bytes.remaining();
        var taken = (int) Math.min(wanted, usableBytes());
        if (operationsToCrash == 1) {
            take(content, bytes, random.nextInt(taken + 1));           // a process can die in the middle of a write
        }
        beforeChange("append", file, wanted, checksum(bytes));
        if (taken < wanted) {
            take(content, bytes, random.nextInt(taken + 1));           // a full disk may accept a part of the bytes
            throw new IOException("No space left on device: " + file + " on the " + location());
        }
        take(content, bytes, taken);
    }

    private void take(FileContent content, ByteBuffer bytes, int count) {
        content.append(bytes, count);
        content.lastModifiedMs = wallMs.getAsLong();
        usedBytes += count;
    }

    void truncate(String file, FileContent content, int newSize) throws IOException {
        beforeChange("truncate", file, newSize);
        usedBytes -= content.size() - newSize;
        content.truncate(newSize);
    }

    void force(String file, FileContent content) throws IOException {
        beforeChange("force", file, content.size());
        if (failNextForce) {
            failNextForce = false;
            throw new IOException("Input/output error: " + file + " on the " + location());
        }
        content.force();
    }

    void closed(FileContent content) {
        openFiles--;
        content.handles--;
        freeIfUnreachable(content);
    }

    int generation() {
        return generation;
    }

    boolean isOff() {
        return off;
    }

    /** While a crash unwinds the stack, {@code finally} blocks of the dead process still run. They must not change this disk. */
    void checkPower() {
        if (off) {
            throw new SimulatedCrash(name + " is down");
        }
    }

    // ---- names ----

    /** A name in a directory. There may be no file with this name yet. */
    private record Place(Directory directory, String name) {
        Inode inode() {
            return directory.entries.get(name);
        }
    }

    private Place place(String path) throws NoSuchFileException {
        var slash = path.lastIndexOf('/');
        checkInside(path);
        return new Place(directory(slash < 0 ? "" : path.substring(0, slash)), path.substring(slash + 1));
    }

    private Directory directory(String path) throws NoSuchFileException {
        var directory = root;
        for (var part : parts(path)) {
            if (!(directory.entries.get(part) instanceof Directory next)) {
                throw new NoSuchFileException(path);
            }
            directory = next;
        }
        return directory;
    }

    private static String[] parts(String path) {
        return path.isEmpty() ? new String[0] : path.split("/", -1);
    }

    private void checkInside(String path) {
        var parts = List.of(path.split("/", -1));
        if (parts.contains("") || parts.contains(".") || parts.contains("..")) {
            throw new IllegalArgumentException("'" + path + "' leads out of the " + location());
        }
    }

    private void change(Place from, Place to, Inode inode) {
        if (from != null) {
            from.directory.entries.remove(from.name);
        }
        if (to != null) {
            var replaced = to.directory.entries.put(to.name, inode);
            linked(inode);                 // before unlinked, because a renamed file always has a name
            unlinked(replaced);
        }
        if (from != null) {
            unlinked(inode);
        }
        unforced.add(new Directory.Change(from == null ? null : from.directory, from == null ? null : from.name,
                to == null ? null : to.directory, to == null ? null : to.name, inode));
    }

    private static void linked(Inode inode) {
        if (inode instanceof FileContent content) {
            content.names++;
        }
    }

    private void unlinked(Inode inode) {
        if (inode instanceof FileContent content) {
            content.names--;
            freeIfUnreachable(content);
        }
    }

    private void freeIfUnreachable(FileContent content) {
        if (content.names == 0 && content.handles == 0) {
            usedBytes -= content.size();
        }
    }

    private static long recount(Directory directory) {
        var bytes = 0L;
        for (var inode : directory.entries.values()) {
            if (inode instanceof Directory child) {
                bytes += recount(child);
            } else if (inode instanceof FileContent content) {
                content.names = 1;
                content.handles = 0;
                bytes += content.size();
            }
        }
        return bytes;
    }

    private void beforeChange(String kind, String what, long amount) throws IOException {
        beforeChange(kind, what, amount, 0);
    }

    private void beforeChange(String kind, String what, long amount, long crc) throws IOException {
        if (broken) {
            throw new IOException("Input/output error: " + what + " on the " + location());
        }
        if (operationsToCrash > 0 && --operationsToCrash == 0) {
            trace.add(name, "crash", kind + " " + what, amount, crc);
            crash.run();
            throw new SimulatedCrash(name + " crashed before " + kind + " " + what);
        }
        trace.add(name, kind, what, amount, crc);
    }

    private long checksum(ByteBuffer bytes) {
        crc.reset();
        crc.update(bytes.duplicate());
        return crc.getValue();
    }
}
