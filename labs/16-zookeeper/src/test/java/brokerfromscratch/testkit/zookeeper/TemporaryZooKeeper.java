package brokerfromscratch.testkit.zookeeper;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;

/** One ZooKeeper server for all checks of this JVM, in a process that ends with it. Each check gets a path of its own. */
public final class TemporaryZooKeeper {
    private static final String JAR = "labs/tools/zookeeper-server/target/zookeeper.jar";

    /** System properties, because {@code lab watch} loads this class again for each run. */
    private static final String ADDRESS = "lab.zookeeper.address";
    private static final String PID = "lab.zookeeper.pid";

    private TemporaryZooKeeper() {}

    /** Returns a value for {@code zookeeper.connect} at which there are no nodes yet. */
    public static synchronized String newPlace() {
        if (Optional.ofNullable(Long.getLong(PID)).flatMap(ProcessHandle::of).isEmpty()) {
            start();
        }
        return System.getProperty(ADDRESS) + "/" + UUID.randomUUID();
    }

    private static void start() {
        try {
            var process = new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", "java").toString(), "-Xmx256m",
                    "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-Dorg.slf4j.simpleLogger.defaultLogLevel=off",
                    "-Djava.io.tmpdir=" + System.getProperty("java.io.tmpdir"),
                    "-cp", jar().toString(), "brokerfromscratch.zookeeper.TemporaryServer").start();
            var address = process.inputReader().lines().filter(line -> line.startsWith("127.0.0.1:")).findFirst().orElseThrow(
                    () -> new IllegalStateException("ZooKeeper did not start: " + process.errorReader().lines().toList()));
            process.onExit().thenRun(process::destroy);         // keeps the object, and so the server's input, from the collector
            System.setProperty(ADDRESS, address);
            System.setProperty(PID, String.valueOf(process.pid()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns ZooKeeper's jar. The repository contains this class or, in an IDE, the current directory. */
    public static Path jar() {
        var classes = TemporaryZooKeeper.class.getProtectionDomain().getCodeSource().getLocation();
        return Stream.of(Path.of(URI.create(classes.toString())), Path.of("").toAbsolutePath())
                .flatMap(start -> Stream.iterate(start, Objects::nonNull, Path::getParent))
                .map(folder -> folder.resolve(JAR)).filter(Files::exists).findFirst()
                .orElseThrow(() -> new IllegalStateException("ZooKeeper is not built yet. To build it: ./lab start 16"));
    }
}
