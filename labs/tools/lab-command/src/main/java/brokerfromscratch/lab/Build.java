package brokerfromscratch.lab;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;

import brokerfromscratch.brokers.machine.BrokerFailure;
import brokerfromscratch.brokers.machine.Maven;
import brokerfromscratch.brokers.machine.Stamp;
import java.io.File;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.ZipFile;

/**
 * Builds the jars of all commands with Maven, and installs them for the learner's project. The scripts compile and run this class
 * by itself, because it builds the jar that would contain it. So it uses no library.
 */
public final class Build {
    private static final String MODULES = ":testkit,:author,:incidents,:console,:registry-server,:zookeeper-server,:playground";
    private static final int ANSWERED = 100;           // the scripts end with 0 then, and start no command
    private static final Pattern MODULE = Pattern.compile("] Building (.+?) \\d.*(\\[\\d+/\\d+])");
    private static final String IN_AN_ARCHIVE = """


        This folder comes from an archive and needs a build only because a broker or tool file was changed or lost.
        To continue without one, unpack the archive into another folder. There, `./lab import THIS-FOLDER` copies your work.""";

    private final Path root;
    /** Exists from the beginning of a build until one succeeds. */
    private final Path building;
    private int downloads;

    public Build(Path root) {
        this.root = root;
        this.building = root.resolve("target/lab/building");
    }

    /** The exit code is 0 if the command with these arguments can start. */
    public static void main(String[] arguments) {
        var root = Path.of(System.getProperty("lab.root"));
        try {
            if (HelpPages.answer(root, arguments)) {
                System.exit(ANSWERED);
            }
            new Build(root).run("install");
        } catch (BrokerFailure e) {
            fail(e.getMessage() + (Files.exists(new Repository(root).bundledRepository()) ? IN_AN_ARCHIVE : ""));
        } catch (IOException e) {
            fail("the build cannot use a file: " + e + "\nIs the disk full, or is this folder not writable?");
        }
    }

    /**
     * Builds unless the jars are up to date. Only one build runs at a time, because it would delete the other one's files.
     *
     * @param goal Maven's last phase, and its options
     */
    public void run(String... goal) throws IOException {
        try (var lock = lock(root, "build")) {
            var stamp = Stamp.ofJars(root);
            if (!stamp.isCurrent()) {
                try (var caches = lockOfCaches(root)) {
                    await(caches, "The last command is still saving its caches. Waiting for it ...");
                    build(goal);
                }
                stamp.save(jars().map(File::toPath).toList());
            }
        }
    }

    /** Waits until no other terminal holds the lock of this name. Closing the returned channel releases it. */
    public static FileChannel lock(Path root, String name) throws IOException {
        var lock = lockFile(root, name);
        await(lock, "Another terminal is building. Waiting for it ...");
        return lock;
    }

    private static void await(FileChannel lock, String message) throws IOException {
        if (lock.tryLock() == null) {
            say(message);
            lock.lock();
        }
    }

    /** The process that makes AOT caches locks this file. It has the jars open, so Windows couldn't replace them meanwhile. */
    public static FileChannel lockOfCaches(Path root) throws IOException {
        return lockFile(root, "caches");
    }

    private static FileChannel lockFile(Path root, String name) throws IOException {
        return FileChannel.open(Files.createDirectories(root.resolve("target/lab")).resolve(name + ".lock"), CREATE, WRITE);
    }

    private void build(String... goal) throws IOException {
        Maven.requireSupportedVersion();
        var maven = new Maven(root, "build");
        var isFirst = !Files.exists(maven.log()) && !Files.exists(new Repository(root).bundledRepository());
        if (isFirst) {
            say("First run: Maven downloads libraries and builds the broker and tools, just once.");
        } else if (Files.exists(building)) {
            say("The last build didn't finish: building again.");
        } else {
            say("Files have changed: building again.");
        }
        var began = System.nanoTime();
        deleteUnfinishedFiles();
        Files.deleteIfExists(building);
        Files.createFile(building);
        var arguments = Stream.concat(Stream.of("-Dlab.jars", "-pl", MODULES, "-am"), Stream.of(goal));
        maven.run("build the course", this::report, arguments.toArray(String[]::new));
        Files.delete(building);
        say("Built in " + (System.nanoTime() - began) / 1_000_000_000 + " s.");
        say("");
    }

    /**
     * Deletes what an interrupted build may have left half written, because Maven keeps any file that is newer than its sources.
     * These are jars that cannot be opened, empty classes, and all that our last build has compiled if it did not succeed.
     */
    void deleteUnfinishedFiles() throws IOException {
        var began = Files.exists(building) ? building.toFile().lastModified() : Long.MAX_VALUE;
        var classes = Stamp.modules(root).flatMap(module -> filesIn(new File(module, "target/classes")))
            .filter(file -> file.lastModified() >= began || file.getName().endsWith(".class") && file.length() == 0);
        for (var file : Stream.concat(classes, jars().filter(Build::isBroken)).toList()) {
            Files.delete(file.toPath());
        }
    }

    private static boolean isBroken(File jar) {
        try (var complete = new ZipFile(jar)) {
            return false;
        } catch (IOException e) {
            return true;
        }
    }

    private Stream<File> jars() {
        return Stamp.modules(root).flatMap(module -> Stream.of(new File(module, "target"), new File(module, "target/libs")))
            .flatMap(Build::children).filter(file -> file.getName().endsWith(".jar"));
    }

    private static Stream<File> filesIn(File file) {
        return file.isFile() ? Stream.of(file) : children(file).flatMap(Build::filesIn);
    }

    private static Stream<File> children(File folder) {
        return Stream.ofNullable(folder.listFiles()).flatMap(Stream::of);
    }

    /** Prints a line for each module, and a sign of life now and then while Maven downloads. */
    private void report(String line) {
        var module = MODULE.matcher(line);
        if (module.find()) {
            say("  " + module.group(2) + " " + module.group(1));
        } else if (line.contains("Downloaded from ") && ++downloads % 50 == 0) {
            say("  downloaded " + downloads + " files ...");
        }
    }

    private static void fail(String message) {
        say("lab: " + message);
        System.exit(1);
    }

    private static void say(String line) {
        System.err.println(line);
    }
}
