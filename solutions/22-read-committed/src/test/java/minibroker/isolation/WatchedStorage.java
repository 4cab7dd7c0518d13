package minibroker.isolation;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import minibroker.runtime.Storage;
import minibroker.runtime.StorageFile;
import minibroker.segment.SegmentNames;

/** The disk as layer 22 gets it in tests: it counts the opened files, can reject all of them, and can damage one. */
final class WatchedStorage implements Storage {
    private static final String FOLDER = "readings-0";

    private final Storage disk;
    private int opened;
    private boolean rejects;

    WatchedStorage(Storage disk) {
        this.disk = disk;
    }

    static String fileOf(long baseOffset) {
        return FOLDER + "/" + SegmentNames.of(baseOffset, AbortFile.SUFFIX);
    }

    /** Returns how often a file is opened during this action. Each snapshot that a Fetch reads counts once. */
    int openedDuring(Runnable action) {
        var before = opened;
        action.run();
        return opened - before;
    }

    void reject(boolean isRejecting) {
        rejects = isRejecting;
    }

    /** Returns the size of all files of the log whose names contain this text. */
    long sizeOfAll(String text) throws IOException {
        var size = 0L;
        for (var name : disk.list(FOLDER)) {
            size += name.contains(text) ? bytesOf(FOLDER + "/" + name).length : 0;
        }
        return size;
    }

    byte[] bytesOf(String name) throws IOException {
        var file = disk.open(name);
        var bytes = ByteBuffer.allocate((int) file.size());
        file.read(bytes, 0);
        file.release();
        return bytes.array();
    }

    void replace(String name, byte[] bytes) throws IOException {
        var file = disk.open(name);
        file.truncate(0);
        file.append(ByteBuffer.wrap(bytes));
        file.force();
        file.release();
        disk.forceDirectory(FOLDER);
    }

    @Override
    public StorageFile open(String name) throws IOException {
        if (rejects) {
            throw new IOException("No space left on device");
        }
        opened++;
        return disk.open(name);
    }

    @Override
    public boolean exists(String name) {
        return disk.exists(name);
    }

    @Override
    public long lastModifiedMs(String name) throws IOException {
        return disk.lastModifiedMs(name);
    }

    @Override
    public List<String> list(String directory) throws IOException {
        return disk.list(directory);
    }

    @Override
    public void createDirectory(String name) throws IOException {
        disk.createDirectory(name);
    }

    @Override
    public void delete(String name) throws IOException {
        disk.delete(name);
    }

    @Override
    public void rename(String from, String to) throws IOException {
        disk.rename(from, to);
    }

    @Override
    public void forceDirectory(String directory) throws IOException {
        disk.forceDirectory(directory);
    }

    @Override
    public Closeable lock(String name) throws IOException {
        return disk.lock(name);
    }

    @Override
    public long totalBytes() throws IOException {
        return disk.totalBytes();
    }

    @Override
    public long usableBytes() throws IOException {
        return disk.usableBytes();
    }

    @Override
    public String location() {
        return disk.location();
    }
}
