package brokerfromscratch.book;

import brokerfromscratch.brokers.machine.AotCache;
import brokerfromscratch.brokers.machine.BrokerCache;
import brokerfromscratch.brokers.machine.Processes;
import brokerfromscratch.lab.Repository;
import brokerfromscratch.lab.check.Layers;
import brokerfromscratch.lab.steps.LabFile;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import jdk.jshell.tool.JavaShellToolBuilder;

/** The JDK's JShell as {@code lab jshell NN --finished} starts it; it is typed into, and all it says is read. */
final class Shell {
    private static final String PROMPT = "jshell> ";
    private static final Pattern IN_THE_BROKER = Pattern.compile("(slf4j|kafka-clients).*");
    /** The status line of a wait, and the blanks that erase it on a terminal. */
    private static final Pattern ERASED = Pattern.compile("\\d+ s: waiting for .*\r +\r");

    private final List<String> options;

    /** @param lab the folder of the lab that the page belongs to; null for none */
    Shell(Path root, Path work, Path lab) throws Exception {
        var verbs = root.resolve("labs/tools/lab-testkit/src/main/jshell/verbs.jsh");
        var startup = new ArrayList<>(List.of("--startup", "DEFAULT", "--startup", verbs.toString()));
        if (lab != null) {
            var packageName = LabFile.read(lab.resolve("lab.yaml")).packageName();
            Files.createDirectories(work);
            var imports = Files.writeString(Files.createTempFile(work, packageName, ".jsh"), "import " + packageName + ".*\n");
            startup.addAll(List.of("--startup", imports.toString()));
            var own = lab.resolve("commands.jsh");
            if (Files.exists(own)) {
                startup.addAll(List.of("--startup", own.toString()));
            }
        }
        var broker = root.resolve("mini-broker/target/mini-broker.jar");
        options = new ArrayList<>(List.of("--class-path", classPath(root, broker), "--feedback", "normal"));
        options.addAll(startup);
        Processes.JAVA_OPTIONS.forEach(option -> options.add("-R" + option));
        options.addAll(List.of("-R-Xlog:disable", "-R-Dorg.slf4j.simpleLogger.defaultLogLevel=off"));
        cacheOptions(root, broker).forEach(option -> options.add("-R" + option));
    }

    /** JShell is a debugger, and with a debugger the JVM rejects the linked classes in the broker's own cache. */
    private static synchronized List<String> cacheOptions(Path root, Path broker) throws IOException {
        var cache = new AotCache(Files.createDirectories(root.resolve("book/target")).resolve("shell.aot"), List.of(broker));
        BrokerCache.make(cache, Processes.java("-XX:-AOTClassLinking"));
        return cache.options();
    }

    /**
     * Begins with the broker's jar, so that each shell can load the broker and Kafka's clients from an AOT cache. The rest
     * is what a reader gets, without the book's own libraries: JShell indexes every jar again for each snippet.
     */
    private static String classPath(Path root, Path broker) {
        return Stream.concat(Stream.of(broker), Layers.classPath(new Repository(root)).stream())
            .filter(jar -> !IN_THE_BROKER.matcher(jar.getFileName().toString()).matches())
            .map(Path::toString).collect(Collectors.joining(File.pathSeparator));
    }

    /** All that JShell prints, with the prompts and what was typed. */
    String play(String text) throws Exception {
        var said = new ByteArrayOutputStream();
        var out = new PrintStream(said, true, StandardCharsets.UTF_8);
        Map<String, String> nothingKept = new TreeMap<>();
        JavaShellToolBuilder.builder()
            .in(new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8)), InputStream.nullInputStream())
            .out(out).err(out).persistence(nothingKept).locale(Locale.ROOT)
            .start(options.toArray(String[]::new));
        return said.toString(StandardCharsets.UTF_8);
    }

    /** What JShell answers to each thing that is typed. */
    List<List<String>> answers(List<Block.Exchange> exchanges) throws Exception {
        return answersIn(play(typed(exchanges)), exchanges);
    }

    static String typed(List<Block.Exchange> exchanges) {
        return exchanges.stream().flatMap(exchange -> exchange.typed().stream()).collect(Collectors.joining("\n", "", "\n"));
    }

    /** Divides all that a shell has printed at its prompts. */
    static List<List<String>> answersIn(String said, List<Block.Exchange> exchanges) {
        var pieces = ERASED.matcher(said).replaceAll("").split("(?m)^" + PROMPT, -1);
        if (pieces.length != exchanges.size() + 2) {            // a welcome before the first prompt, nothing behind the last
            throw new IllegalStateException("%d snippets were typed, and JShell asked %d times. Its words:%n%s"
                .formatted(exchanges.size(), pieces.length - 2, said));
        }
        var answers = new ArrayList<List<String>>();
        for (int i = 0; i < exchanges.size(); i++) {
            var lines = Arrays.asList(pieces[i + 1].split("\\R", -1));
            answers.add(Answer.tidy(lines.subList(exchanges.get(i).typed().size(), lines.size())));
        }
        return answers;
    }
}
