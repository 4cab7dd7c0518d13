package brokerfromscratch.lab.explore;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;

import brokerfromscratch.lab.LabException;
import brokerfromscratch.lab.RecordFile;
import brokerfromscratch.lab.Repository;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The folder of the incident. Its process holds a lock next to it, which the operating system removes when the process ends. */
public record IncidentFolder(Path path) {
    public static IncidentFolder of(Repository repository) {
        return new IncidentFolder(repository.root().resolve("target/incident"));
    }

    /** Reserves the folder for this process, until the result is closed. */
    public AutoCloseable lock() throws IOException {
        Files.createDirectories(path);
        var channel = FileChannel.open(lockFile(), CREATE, WRITE);
        if (channel.tryLock() == null) {
            channel.close();
            throw new LabException("another incident is running. Stop it with Ctrl-C in its terminal");
        }
        withdraw();
        return channel;
    }

    /** Only other processes may ask this, because closing the file would release the lock of this one. */
    public boolean isInUse() {
        try (var channel = FileChannel.open(lockFile()); var lock = channel.tryLock(0, Long.MAX_VALUE, true)) {
            return lock == null;
        } catch (IOException neverUsed) {
            return false;
        }
    }

    /** Tells other processes that the incident is ready. */
    public void announce(String bootstrapServers) throws IOException {
        RecordFile.replace(addressFile(), bootstrapServers);
    }

    /** Tells them that it takes no more commands. */
    public void withdraw() throws IOException {
        RecordFile.delete(addressFile());
    }

    /** The folder through which commands reach the incident. It is beside the incident's, so it outlasts each one of a night. */
    public Path commands() {
        return path.resolveSibling("incident.commands");
    }

    /** Returns the addresses of the brokers, if an incident is running and ready. */
    public Optional<String> bootstrapServers() throws IOException {
        return isInUse() && Files.exists(addressFile()) ? Optional.of(Files.readString(addressFile())) : Optional.empty();
    }

    /** The file in which the incident keeps its graphs, marks and alerts for the console. */
    public Path pastFile() {
        return path.resolve(".past.json");
    }

    /** True if an incident is running, and one of these addresses is that of one of its brokers. */
    boolean isAt(String addresses) throws IOException {
        var own = List.of(bootstrapServers().orElse("none").split(","));
        return Stream.of(addresses.replace("localhost", "127.0.0.1").split(",")).map(String::strip).anyMatch(own::contains);
    }

    private Path lockFile() {
        return path.resolveSibling("incident.lock");
    }

    private Path addressFile() {
        return path.resolve("bootstrap-servers.txt");
    }
}
