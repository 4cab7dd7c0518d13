package minibroker.runtime;

import java.io.Closeable;
import java.io.IOException;
import java.util.List;

/**
 * One data directory. Names are relative to it, with forward slashes: {@code readings-0/00000000000000000000.log}. A name that
 * leads out of the directory is rejected.
 *
 * <p>When the process is killed, all files that were created, renamed or deleted stay so. After a power loss this is certain only
 * if {@link #forceDirectory} was called. For the contents of files, see {@link StorageFile}.
 *
 * <p>Called on the loop's thread; {@link #delete}, {@link #forceDirectory} and {@link #rename} also on the worker's.
 */
public interface Storage {
    /** Opens a file, and creates it if it does not exist. Its directory must exist. The caller owns one reference. */
    StorageFile open(String name) throws IOException;

    boolean exists(String name);

    /** Returns when a file was last written, by the wall clock. Renaming it does not change that. */
    long lastModifiedMs(String name) throws IOException;

    /** Returns the names (not paths) of files and directories directly in {@code directory}, sorted. {@code ""} is the root. */
    List<String> list(String directory) throws IOException;

    /** Creates a directory and its parents; does nothing if it exists. {@code ""} is the root. */
    void createDirectory(String name) throws IOException;

    /** Deletes a file, or a directory with its contents; does nothing if there is none. Open files stay readable. */
    void delete(String name) throws IOException;

    /**
     * Renames a file or a directory, and replaces a file that has the new name. Atomic: after a crash it has one of the
     * names.
     *
     * @throws java.nio.file.AccessDeniedException on Windows, if the file to replace is open, or a file in the directory to
     *     rename. An open file can get a new name that is free
     */
    void rename(String from, String to) throws IOException;

    /** After this call, earlier creations, renames and deletions directly in {@code directory} survive a power loss. */
    void forceDirectory(String directory) throws IOException;

    /**
     * Locks the file {@code name} for this process, until the result is closed or the process ends.
     *
     * @throws IOException if another broker holds the lock; the message names the file
     */
    Closeable lock(String name) throws IOException;

    /**
     * Does what the end of a process does, for a broker that ends inside a JVM that goes on: closes all files that are still
     * open. From then on, whatever would change the directory throws, so jobs that the worker still has write nothing. A
     * simulated disk needs none of this, because the simulation ends its node.
     */
    default void abandon() {}

    /** The size of the volume in bytes. */
    long totalBytes() throws IOException;

    /** The bytes on the volume that are free for this process. */
    long usableBytes() throws IOException;

    /** How many files and connections this process may have open. The first call can take some 30 ms. */
    default long maxOpenFiles() {
        return Long.MAX_VALUE;
    }

    /** The directory's absolute path as it was configured, or the name of a simulated disk. */
    String location();

    /** Returns true for {@link #location}, and for the same path with its symbolic links resolved. It reads no disk. */
    default boolean isAt(String path) {
        return location().equals(path);
    }
}
