package brokerfromscratch.lab;

import static java.nio.file.StandardCopyOption.COPY_ATTRIBUTES;
import static java.nio.file.StandardCopyOption.REPLACE_EXISTING;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;
import static java.util.function.Predicate.not;

import java.io.File;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.ZipFile;

/**
 * Builds with Maven what a command needs, prints a line for each module, and explains a failure. The scripts run this source file
 * ({@code java Build.java check 02}), because it builds the jar that would contain it. So it uses only the JDK's classes.
 *
 * <p>One build serves the demo and all labs, so a newcomer waits once. Only the console and the authors' commands come later.
 *
 * <p>Nobody should wait for a build to read the help. So for {@code --help}, it prints the text from COMMANDS.md instead.
 * The list of the incidents comes from their README.md in the same way.
 */
final class Build {
    private static final int DOWNLOAD_MB = 60;         // measured with an empty local repository: 57.8
    private static final int CONSOLE_MB = 9;           // the jars of the web server have 7 MB, and Avro has 0.7
    private static final int SHOWN_ERRORS = 12;
    private static final int HELP_SHOWN = 100;         // the scripts end with 0 then

    private static final boolean WINDOWS = File.separatorChar == '\\';
    private static final Pattern MAVEN = Pattern.compile("Apache Maven ((\\d+)\\.(\\d+)[\\w.-]*)");
    private static final Pattern MODULE = Pattern.compile("] Building (.+?) \\d.*(\\[\\d+/\\d+])");
    private static final Pattern ERROR = Pattern.compile("\\[ERROR]\\s+\\S.*?(?= -> \\[Help 1]$|$)");
    private static final Pattern INCIDENT = Pattern.compile("\\| (\\w+) \\| (easy|medium|hard) \\| (.+) \\|");
    private static final Pattern HELP_OF_MAVEN = Pattern.compile("Help 1|re-run Maven|full debug|please read");
    private static final String HOW_TO_GET_MAVEN = """
        Install Maven 3.8 or newer: with your system's packages (Debian, Ubuntu, Fedora, Homebrew: maven), or from
        maven.apache.org; then add its bin folder to the PATH. After that, open a new terminal.""";

    /** What the first build would wait for, one row after the other: five plugins, and libraries of the later modules. */
    private static final List<String> DOWNLOADS = List.of(
        "org.apache.maven.plugins:maven-resources-plugin:${resources.plugin.version}",
        "org.apache.maven.plugins:maven-compiler-plugin:${compiler.plugin.version}",
        "org.apache.maven.plugins:maven-jar-plugin:${jar.plugin.version}",
        "org.apache.maven.plugins:maven-shade-plugin:${shade.plugin.version}",
        "org.codehaus.mojo:exec-maven-plugin:${exec.plugin.version}",
        "org.pcollections:pcollections com.google.re2j:re2j info.picocli:picocli org.jline:jline-terminal-jni",
        "org.awaitility:awaitility org.slf4j:slf4j-simple com.fasterxml.jackson.dataformat:jackson-dataformat-csv"
            + " io.prometheus.jmx:jmx_prometheus_javaagent:${jmx.exporter.version}");
    private static final String POM = """
        <project>
          <modelVersion>4.0.0</modelVersion>
          <parent>
            <groupId>brokerfromscratch</groupId><artifactId>broker-from-scratch</artifactId><version>6-SNAPSHOT</version>
            <relativePath>../../../pom.xml</relativePath>
          </parent>
          <artifactId>%s</artifactId>
          <build><directory>target-${project.artifactId}</directory></build>
          %s
        </project>""";
    /** It excludes zstd, because our pom gives the jar plugin another version of it. */
    private static final String DEPENDENCY = """
        <dependency>
          <groupId>$1</groupId><artifactId>$2</artifactId><version>$3</version>
          <exclusions><exclusion><groupId>com.github.luben</groupId><artifactId>*</artifactId></exclusion></exclusions>
        </dependency>""";

    private final Path root;
    private final boolean author;
    private final boolean console;
    private final Path work;
    private final Path log;
    private int downloads;

    private Build(Path root, String... arguments) {
        this.root = root;
        this.author = isForAuthors(arguments);
        this.console = needsConsole(arguments);
        this.work = root.resolve("target/lab");
        this.log = work.resolve("build.log");
    }

    /** The exit code is 0 if the command with these arguments can start. */
    public static void main(String[] arguments) throws InterruptedException {
        var root = Path.of(System.getProperty("lab.root"));
        if (root.toString().contains(File.pathSeparator)) {        // nothing can escape it in a class path
            fail("Java cannot work in a folder with a " + (WINDOWS ? "semicolon" : "colon") + " in its path: " + root,
                "Rename that folder, or move the project.");
        }
        try {
            if (asksForHelp(arguments)) {
                helpOf(Files.readAllLines(root.resolve("labs/tools/lab-command/COMMANDS.md")), arguments)
                    .forEach(System.out::println);
                System.exit(HELP_SHOWN);
            }
            if (asksForIncidents(arguments)) {
                incidentsOf(Files.readAllLines(root.resolve("labs/tools/incidents/README.md"))).forEach(System.out::println);
                System.exit(HELP_SHOWN);
            }
            new Build(root, arguments).run();
        } catch (IOException e) {
            fail("the build cannot use a file: " + e, "Is the disk full, or is this folder not writable?");
        }
    }

    static boolean asksForHelp(String... arguments) {
        return arguments.length > 0 && arguments[0].equals("help")
            || Stream.of(arguments).anyMatch(List.of("-h", "--help")::contains);
    }

    /** Returns the code block below the heading of the named command, or below {@code ## lab} if the page has no such command. */
    static List<String> helpOf(List<String> page, String... arguments) {
        var heading = "## lab";
        for (var word : arguments) {
            if (page.contains(heading + " " + word)) {
                heading += " " + word;
            }
        }
        return page.stream().dropWhile(not(heading::equals)).dropWhile(not("```"::equals)).skip(1)
            .takeWhile(not("```"::equals)).toList();
    }

    static boolean asksForIncidents(String... arguments) {
        return String.join(" ", arguments).replaceAll(" --seed[ =]-?\\d+", "").matches("incident( list)?");
    }

    /** Returns the list of the incidents, from the table of their page. */
    static List<String> incidentsOf(List<String> page) {
        var rows = page.stream().map(INCIDENT::matcher).filter(row -> row.matches())
            .map(row -> "  %-12s %-8s %s".formatted(row.group(1), row.group(2), row.group(3)));
        var above = "Each incident is a running cluster with a problem. Find the cause, and repair it in any way that works.";
        var below = Stream.of("", "Begin with: ./lab incident rotterdam", "For a surprise: ./lab incident random");
        return Stream.concat(Stream.concat(Stream.of(above, ""), rows), below).toList();
    }

    /** True for {@code lab author}, whose commands are in a module of their own. */
    static boolean isForAuthors(String... arguments) {
        return arguments.length > 0 && arguments[0].equals("author");
    }

    /**
     * True for {@code lab console}, {@code lab incident} and {@code lab run --registry}, which are modules of their own. They are
     * built together, because the console is used beside the others, and a build would then replace the jars of running brokers.
     */
    static boolean needsConsole(String... arguments) {
        return arguments.length > 0 && (List.of("console", "incident").contains(arguments[0])
            || arguments[0].equals("run") && Stream.of(arguments).anyMatch(word -> word.startsWith("--registry")));
    }

    /** Only one build runs at a time, because it would delete the files that the other one is writing. */
    private void run() throws IOException, InterruptedException {
        checkMaven();
        Files.createDirectories(work);
        try (var lock = FileChannel.open(work.resolve("build.lock"), CREATE, WRITE)) {
            if (lock.tryLock() == null) {
                say("Another terminal is building. Waiting for it ...");
                var before = stamps().stream().map(stamp -> stamp.toFile().lastModified()).toList();
                lock.lock();
                if (IntStream.range(0, before.size()).allMatch(i -> stamps().get(i).toFile().lastModified() > before.get(i))) {
                    return;                                 // it has built all that this command needs
                }
            }
            build();
        }
    }

    private void build() throws IOException, InterruptedException {
        announce();
        var began = System.nanoTime();
        var building = work.resolve("building");            // its time is older than any source that changes while we build
        deleteUnfinishedFiles(building);
        Files.deleteIfExists(building);
        Files.createFile(building);
        if (!(isFirst() && succeeds(sideBySide())) && !succeeds(maven("-pl", modules()))) {
            explainFailure();
            System.exit(1);
        }
        correctTimes(root, building);
        for (var stamp : stamps()) {
            Files.copy(building, stamp, REPLACE_EXISTING, COPY_ATTRIBUTES);
        }
        Files.delete(building);
        say("Built in " + (System.nanoTime() - began) / 1_000_000_000 + " s.");
        say("");
    }

    /** Returns the files that tell {@code UpToDate} when this build began. */
    private List<Path> stamps() {
        return Stream.of("built", author ? "built-for-authors" : "", console ? "built-for-console" : "")
            .filter(not(String::isEmpty)).map(work::resolve).toList();
    }

    /**
     * Deletes what an interrupted build may have left half written, because Maven keeps any file that is newer than its sources.
     * These are jars that cannot be opened, empty classes, and all that our last build has compiled if it did not succeed.
     */
    private void deleteUnfinishedFiles(Path building) throws IOException {
        var unfinished = new ArrayList<>(brokenJars(root));
        var began = Files.exists(building) ? building.toFile().lastModified() : Long.MAX_VALUE;
        targets(root).flatMap(target -> filesIn(new File(target, "classes")))
            .filter(file -> file.lastModified() >= began || file.getName().endsWith(".class") && file.length() == 0)
            .forEach(unfinished::add);
        if (!unfinished.isEmpty()) {                        // other commands may need them, and must build again, too
            children(work.toFile()).filter(file -> file.getName().startsWith("built")).forEach(stamp -> stamp.setLastModified(0));
        }
        for (var file : unfinished) {
            Files.delete(file.toPath());
        }
    }

    /** Returns the jars of all modules that cannot be opened. */
    static List<File> brokenJars(Path root) {
        return jars(root).filter(jar -> {
            try (var complete = new ZipFile(jar)) {
                return false;
            } catch (IOException e) {
                return true;
            }
        }).toList();
    }

    static Stream<File> jars(Path root) {
        return targets(root).flatMap(Build::children).filter(file -> file.getName().endsWith(".jar"));
    }

    /** Returns the folders into which Maven builds the modules. The learner's labs are not among them. */
    private static Stream<File> targets(Path root) {
        return Stream.of("solutions", "mini-broker", "labs/tools", "book", "slides").map(part -> root.resolve(part).toFile())
            .flatMap(part -> Stream.concat(Stream.of(part), children(part))).map(module -> new File(module, "target"));
    }

    private static Stream<File> filesIn(File file) {
        return file.isFile() ? Stream.of(file) : children(file).flatMap(Build::filesIn);
    }

    private static Stream<File> children(File folder) {
        return Stream.ofNullable(folder.listFiles()).flatMap(Stream::of);
    }

    private static void checkMaven() throws InterruptedException {
        var about = "";
        try {
            var maven = maven("-version").start();
            about = String.join("\n", maven.inputReader().lines().toList());
            maven.waitFor();
        } catch (IOException e) {
            fail("No Maven was found: there is no mvn on the PATH.", HOW_TO_GET_MAVEN);
        }
        var version = MAVEN.matcher(about);
        if (!version.find()) {
            fail("mvn -version fails: " + about, HOW_TO_GET_MAVEN);
        }
        var major = Integer.parseInt(version.group(2));
        if (major < 3 || major == 3 && Integer.parseInt(version.group(3)) < 8) {
            fail("Maven " + version.group(1) + " was found; 3.8 or newer is needed.", HOW_TO_GET_MAVEN);
        }
    }

    private boolean isFirst() {
        return !Files.exists(work.resolve("built"));
    }

    private void announce() {
        var isFirstConsole = console && !Files.exists(work.resolve("built-for-console"));
        if (isFirst()) {
            say("First start: Maven builds the broker, the checks and this command, once.");
            say("It downloads up to " + DOWNLOAD_MB + " MB of libraries and plugins to its own folder (~/.m2).");
        } else if (!isFirstConsole) {
            say((brokenJars(root).isEmpty() ? "Sources have changed" : "A build was interrupted") + ": building again.");
        }
        if (isFirstConsole) {
            say("First use of the console, an incident or the registry: Maven builds all three, and downloads up to "
                + CONSOLE_MB + " MB.");
        }
    }

    private String modules() {
        return ":testkit,:lab-command" + (author ? ",:author" : "") + (console ? ",:console-and-registry,:incidents" : "");
    }

    /**
     * Returns the command for a build with parallel downloads. Maven fetches plugins one file after the other, which is half of a
     * first build, but the dependencies of different modules at the same time. So each row of {@link #DOWNLOADS} becomes an empty
     * module. This only saves time: if it fails, the plain build follows.
     */
    private ProcessBuilder sideBySide() throws IOException {
        var folder = Files.createDirectories(work.resolve("downloads"));
        var selected = new StringBuilder(modules());
        var listed = new StringBuilder();
        for (var row : DOWNLOADS) {
            var name = "download-" + DOWNLOADS.indexOf(row);
            var dependencies = row.replaceAll("([^: ]+):([^: ]+):?(\\S*)", DEPENDENCY).replace("<version></version>", "");
            Files.writeString(folder.resolve(name), POM.formatted(name, "<dependencies>" + dependencies + "</dependencies>"));
            selected.append(",:").append(name);
            listed.append("<module>").append(name).append("</module>");
        }
        var all = Files.writeString(folder.resolve("pom.xml"),
            POM.formatted("downloads", "<packaging>pom</packaging><modules>" + listed + "<module>../../..</module></modules>"));
        var maven = maven("-T12", "-f", root.relativize(all).toString(), "-pl", selected.toString(),
            "-Dclass.archive.in.background");
        maven.environment().merge("MAVEN_OPTS", "-XX:-UseSerialGC -XX:+UseParallelGC -XX:MaxNewSize=320m",
            (theirs, ours) -> ours + " " + theirs);
        return maven;
    }

    private boolean succeeds(ProcessBuilder builder) throws IOException, InterruptedException {
        builder.command().addAll(List.of("-B", "-Dlab.jars", "-am", "package"));
        var maven = builder.directory(root.toFile()).start();
        try (var lines = maven.inputReader(); var copy = new PrintWriter(Files.newBufferedWriter(log), true)) {
            for (var line = lines.readLine(); line != null; line = lines.readLine()) {
                copy.println(line);
                report(line);
            }
        }
        return maven.waitFor() == 0;
    }

    /**
     * Maven runs on the same JDK as this program, and not on another one that it finds first. On Windows, Ctrl-C reaches only
     * processes that share something with the terminal, so Maven gets the standard input.
     */
    private static ProcessBuilder maven(String... arguments) {
        var command = new ArrayList<>(WINDOWS ? List.of("cmd", "/c", "mvn") : List.of("mvn"));
        command.addAll(List.of(arguments));
        var builder = new ProcessBuilder(command).redirectErrorStream(true).redirectInput(ProcessBuilder.Redirect.INHERIT);
        builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
        return builder;
    }

    /** Prints a line for each module, and a sign of life now and then while Maven downloads. */
    private void report(String line) {
        var module = MODULE.matcher(line);
        if (module.find() && !module.group(1).startsWith("download")) {
            say("  " + module.group(2) + " " + module.group(1));
        } else if (line.contains("Downloaded from ") && ++downloads % 50 == 0) {
            say("  downloaded " + downloads + " files ...");
        }
    }

    private void explainFailure() throws IOException {
        var output = Files.readString(log);
        say("");
        say("The build failed. Maven says:");
        output.lines().flatMap(line -> ERROR.matcher(line).results()).map(error -> error.group())
            .filter(error -> !HELP_OF_MAVEN.matcher(error).find()).limit(SHOWN_ERRORS).forEach(Build::say);
        say("The whole output: " + log);
        if (hasAny(output, "No space left", "not enough space")) {
            say("The disk is full. The build needs about 200 MB.");
        } else if (hasAny(output, "Could not create local repository", "Permission denied", "Access is denied",
            "Read-only file system")) {
            say("Maven cannot write to a folder. If it is the one for its downloads, you can choose another:");
            say("set the environment variable MAVEN_OPTS to -Dmaven.repo.local=FOLDER");
        } else if (hasAny(output, "Could not transfer", "Unknown host")) {
            say("A download failed. Check your network, and the proxy in ~/.m2/settings.xml if you need one.");
        }
    }

    private static boolean hasAny(String output, String... parts) {
        return Stream.of(parts).anyMatch(output::contains);
    }

    /**
     * Sets files whose time is in the future to the time of this build. An archive from another time zone can contain such files,
     * and they would look newer than every build.
     */
    static void correctTimes(Path root, Path stamp) throws IOException {
        var built = Files.getLastModifiedTime(stamp);
        // Files that were saved during the build keep their time.
        var inAMinute = FileTime.fromMillis(System.currentTimeMillis() + 60_000);
        for (var part : List.of("pom.xml", "mini-broker", "solutions", "labs", "book", "slides")) {
            try (var files = Files.walk(root.resolve(part))) {
                for (var file : files.filter(Files::exists).toList()) {
                    if (Files.getLastModifiedTime(file).compareTo(inAMinute) > 0) {
                        Files.setLastModifiedTime(file, built);
                    }
                }
            }
        }
    }

    private static void fail(String what, String whatHelps) {
        say("lab: " + what);
        say(whatHelps);
        System.exit(1);
    }

    private static void say(String line) {
        System.err.println(line);
    }
}
