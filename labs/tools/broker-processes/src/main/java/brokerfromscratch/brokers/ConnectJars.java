package brokerfromscratch.brokers;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * The jars of Kafka Connect, with MirrorMaker 2 and the file connectors. Maven downloads them at their first use. They are never
 * on our class path, because Connect works only with the kafka-clients of its own release.
 */
public final class ConnectJars {
    private static final String VERSION = "4.3.1";
    private static final String POM = "mini-broker/deploy/connect-pom.xml";
    private static final int MEGABYTES = 50;                // 34 MB of jars, and the Maven plugin that copies them

    private ConnectJars() {}

    public static boolean areDownloaded() {
        return Files.isDirectory(folder());
    }

    /**
     * Returns the class path, and downloads the jars first if necessary.
     *
     * @throws BrokerFailure if the download fails
     */
    public static synchronized String require() throws IOException {
        if (!areDownloaded()) {
            System.err.println("First use of Kafka Connect and MirrorMaker: Maven downloads up to " + MEGABYTES + " MB, once.");
            download();
        }
        return folder() + File.separator + "*";
    }

    /** Returns the repository's folder. JShell, an IDE and Maven do not set {@code lab.root}, but they run inside of it. */
    static Path repository() {
        var start = Path.of(System.getProperty("lab.root", "")).toAbsolutePath();
        for (var folder = start; folder != null; folder = folder.getParent()) {
            if (Files.exists(folder.resolve(POM))) {
                return folder;
            }
        }
        throw new BrokerFailure(start + " is not in the repository; name the repository's folder with -Dlab.root=FOLDER");
    }

    private static Path folder() {
        return repository().resolve("target/lab/connect-" + VERSION);
    }

    /** The jars go to another folder first, so that an interrupted download never looks complete. */
    private static void download() throws IOException {
        var incomplete = Files.createTempDirectory(Files.createDirectories(folder().getParent()), "connect-download-");
        var maven = maven("-q", "-B", "-f", POM, "-DoutputDirectory=" + incomplete);
        var output = maven.inputReader().lines().toList();
        if (maven.onExit().join().exitValue() != 0) {
            output.forEach(System.err::println);
            incomplete.toFile().delete();
            throw new BrokerFailure("Maven could not download Kafka Connect; see its output above. Is there a network "
                + "connection? Does Maven know your proxy (~/.m2/settings.xml)?");
        }
        if (!incomplete.toFile().renameTo(folder().toFile()) && !areDownloaded()) {     // another process may have been faster
            throw new IOException("cannot rename " + incomplete + " to " + folder());
        }
    }

    /** Maven does not get this terminal's input, which may be a script for JShell. */
    private static Process maven(String... arguments) {
        var command = new ArrayList<>(File.separatorChar == '\\' ? List.of("cmd", "/c", "mvn") : List.of("mvn"));
        command.addAll(List.of(arguments));
        var builder = new ProcessBuilder(command).directory(repository().toFile()).redirectErrorStream(true);
        builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
        try {
            return builder.start();
        } catch (IOException e) {
            throw new BrokerFailure("Maven is needed to download Kafka Connect, and cannot be started: " + e.getMessage());
        }
    }
}
