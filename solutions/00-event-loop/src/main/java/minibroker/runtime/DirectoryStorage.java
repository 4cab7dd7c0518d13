package minibroker.runtime;

import com.sun.management.UnixOperatingSystemMXBean;
import java.io.Closeable;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.channels.FileChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

import static java.nio.file.StandardCopyOption.ATOMIC_MOVE;
import static java.nio.file.StandardCopyOption.REPLACE_EXISTING;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

/**
 * A real data directory. Invariant: it uses only paths below {@code root}, whatever the names are. Topic names come from the
 * network, and one of them might be {@code ../../etc}.
 *
 * <p>It can be called from any thread; see {@link Storage} for the threads that do.
 */
public final class DirectoryStorage implements Storage {
    private static final boolean WINDOWS = System.getProperty("os.name").startsWith("Windows");

    private final String location;
    private final Path root;               // without symbolic links, so that all names of a directory share one lock
    private final Set<ChannelFile> openFiles = ConcurrentHashMap.newKeySet();
    private volatile boolean abandoned;

    /** Uses the directory {@code root}, and creates it if it does not exist. */
    public DirectoryStorage(Path root) throws IOException {
        this(root, true);
    }

    private DirectoryStorage(Path root, boolean create) throws IOException {
        if (create) {
            createRoot(root);
        }
        this.location = root.toAbsolutePath().toString();
        this.root = withoutLinks(root.toAbsolutePath());
    }

    /** Uses the directory {@code root}, but does not create it, because it may be missing only until its disk is mounted. */
    public static DirectoryStorage at(Path root) throws IOException {
        return new DirectoryStorage(root, false);
    }

    private static void createRoot(Path root) throws IOException {
        try {
            Files.createDirectories(root);
        } catch (AccessDeniedException e) {
            throw withRemedy(root, e);
        } catch (FileSystemException e) {
            throw new IOException(root + " is no directory, and none can be made there: " + e, e);
        }
    }

    /** Adds the reason and the remedy, because Java's message for a missing permission is only the name of the file. */
    static FileSystemException withRemedy(Path root, FileSystemException e) {
        var remedy = ". Make " + root + " and everything in it writable for the broker's user, or change log.dirs";
        var explained = e instanceof AccessDeniedException
            ? new AccessDeniedException(e.getFile(), e.getOtherFile(), "permission denied" + remedy)
            : new FileSystemException(e.getFile(), e.getOtherFile(), e.getReason() + remedy);
        explained.initCause(e);
        return explained;
    }

    /** Returns the real path, or the one that the directory will have when it exists. */
    private static Path withoutLinks(Path path) throws IOException {
        if (Files.exists(path)) {
            return path.toRealPath();
        }
        return path.getParent() == null ? path : withoutLinks(path.getParent()).resolve(path.getFileName()).normalize();
    }

    @Override
    public StorageFile open(String name) throws IOException {
        var file = new ChannelFile(name, openChannel(name), openFiles::remove);
        openFiles.add(file);
        if (abandoned) {
            file.closeChannel();           // another thread has called abandon just now, and may have missed this file
        }
        return file;
    }

    private FileChannel openChannel(String name) throws IOException {
        try {
            return FileChannel.open(resolveToChange(name), CREATE, READ, WRITE);
        } catch (AccessDeniedException e) {
            throw withRemedy(root, e);
        }
    }

    /** Opens any file for a tool that only reads it. The caller owns one reference. */
    public static StorageFile openReadOnly(Path file) throws IOException {
        return new ChannelFile(file.toString(), FileChannel.open(file, READ), closed -> {});
    }

    @Override
    public boolean exists(String name) {
        return Files.exists(resolve(name));
    }

    @Override
    public long lastModifiedMs(String name) throws IOException {
        return Files.getLastModifiedTime(resolve(name)).toMillis();
    }

    @Override
    public List<String> list(String directory) throws IOException {
        try (var entries = Files.list(resolve(directory))) {
            return entries.map(entry -> entry.getFileName().toString()).sorted().toList();
        } catch (AccessDeniedException e) {
            throw withRemedy(root, e);
        }
    }

    @Override
    public void createDirectory(String name) throws IOException {
        if (name.isEmpty()) {
            createRoot(resolveToChange(name));
        } else if (Files.isDirectory(root)) {
            try {
                Files.createDirectories(resolveToChange(name));
            } catch (AccessDeniedException e) {
                throw withRemedy(root, e);
            }
        } else {
            throw new NoSuchFileException(root.toString());      // a new one would be in the way when the old one is put back
        }
    }

    @Override
    public void delete(String name) throws IOException {
        var doomed = resolveToChange(name);
        if (doomed.equals(root)) {
            throw new IllegalArgumentException("a data directory does not delete itself");
        }
        try {
            Files.walkFileTree(doomed, new DeleteEverything());
        } catch (NoSuchFileException e) {
            // There is nothing to delete.
        } catch (AccessDeniedException e) {
            throw withRemedy(root, e);
        }
    }

    @Override
    public void rename(String from, String to) throws IOException {
        Files.move(resolveToChange(from), resolveToChange(to), ATOMIC_MOVE, REPLACE_EXISTING);
    }

    @Override
    public void forceDirectory(String directory) throws IOException {
        if (WINDOWS) {
            return;        // it cannot open a directory, and its file system has a journal; see Kafka's Utils.flushDir
        }
        try (var channel = FileChannel.open(resolve(directory), READ)) {
            channel.force(true);
        }
    }

    @Override
    public Closeable lock(String name) throws IOException {
        try {
            return DirectoryLock.take(resolveToChange(name));
        } catch (FileSystemException e) {      // this is a broker's first write, so a read-only disk fails here, too
            throw e instanceof AccessDeniedException || e.getReason() != null ? withRemedy(root, e) : e;
        }
    }

    @Override
    public void abandon() {
        abandoned = true;
        openFiles.forEach(ChannelFile::closeChannel);
    }

    @Override
    public long totalBytes() throws IOException {
        return Files.getFileStore(root).getTotalSpace();
    }

    @Override
    public long usableBytes() throws IOException {
        return Files.getFileStore(root).getUsableSpace();
    }

    /** Windows has no limit that a broker could reach. Elsewhere, a negative number means the same. */
    @Override
    public long maxOpenFiles() {
        var files = ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean unix
                ? unix.getMaxFileDescriptorCount() : -1;
        return files > 0 ? files : Long.MAX_VALUE;
    }

    @Override
    public String location() {
        return location;
    }

    @Override
    public boolean isAt(String path) {
        return path.equals(location) || path.equals(root.toString());
    }

    private Path resolveToChange(String name) throws IOException {
        if (abandoned) {
            throw new IOException("the broker of " + root + " has ended, so " + name + " stays as it is");
        }
        return resolve(name);
    }

    private Path resolve(String name) {
        var path = root.resolve(name).normalize();
        if (!path.startsWith(root)) {
            throw new IllegalArgumentException("'" + name + "' leads out of " + root);
        }
        return path;
    }

    /** Deletes the contents of a directory before the directory. Symbolic links are deleted, not followed. */
    private static final class DeleteEverything extends SimpleFileVisitor<Path> {
        @Override
        public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) throws IOException {
            Files.deleteIfExists(file);
            return FileVisitResult.CONTINUE;
        }

        @Override
        public FileVisitResult postVisitDirectory(Path directory, IOException failure) throws IOException {
            if (failure != null) {
                throw failure;
            }
            Files.deleteIfExists(directory);
            return FileVisitResult.CONTINUE;
        }
    }
}
