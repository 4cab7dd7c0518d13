package brokerfromscratch.lab.check;

import brokerfromscratch.lab.steps.LabFile;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/**
 * A lab of one class, to be graded in tests: {@code tally.Tally} with {@code int count(int n)}. Its folder's name has a blank,
 * and an accent where this system can write one.
 */
public final class SmallLab {
    private static final Charset OF_PATHS = Charset.forName(System.getProperty("sun.jnu.encoding", "US-ASCII"));
    private static final String FOLDER = OF_PATHS.newEncoder().canEncode('\u00e9') ? "my caf\u00e9" : "my caf";
    private static final LabFile FILE = new LabFile("98", "tally", "Tally", "tally", "to count", "It counts.", List.of(
        new LabFile.Step(1, "Count", LabFile.Kind.core, 10, "Tally.java", "count", List.of(), false, List.of(), 0),
        new LabFile.Step(2, "Count more", LabFile.Kind.core, 10, "Tally.java", "count", List.of(), false, List.of(), 0)),
        null, 1, null, 0, 0);
    private static final String SIGNATURES = """
        tally.Tally\tpublic final class tally.Tally\tTally.java:3
        tally.Tally\tpublic int count(int)\tTally.java:5
        """;

    private final Path home;

    SmallLab(Path folder) throws IOException {
        home = folder.resolve(FOLDER).resolve("labs/98-tally");
        Files.createDirectories(sources());
        Files.createDirectories(checks());
        Files.writeString(home.resolve("signatures.txt"), SIGNATURES);
    }

    Path home() {
        return home;
    }

    Path sources() {
        return home.resolve("src/main/java/tally");
    }

    private Path checks() {
        return home.resolve("src/test/java/tally");
    }

    /** {@code Tally} with this body of {@code count}. */
    SmallLab counting(String body) throws IOException {
        return source("Tally", "package tally;\n\npublic final class Tally {\n    public int count(int n) {\n        "
            + body + "\n    }\n}\n");
    }

    SmallLab source(String name, String text) throws IOException {
        Files.writeString(sources().resolve(name + ".java"), text);
        return this;
    }

    /** A class of checks, {@code annotation} as in {@code @Step(1)}. Each line of {@code methods}: a name, a blank, a body; {@code @Review} may be before it. */
    SmallLab check(String name, String annotation, String methods) throws IOException {
        var text = new StringBuilder("""
            package tally;

            import static brokerfromscratch.testkit.check.Expect.expect;

            import brokerfromscratch.testkit.check.*;
            import org.junit.jupiter.api.*;

            %s
            class %s {
                private final Tally tally = new Tally();
            """.formatted(annotation, name));
        methods.lines().forEach(line -> {
            var method = line.replaceFirst("^@Review ", "").split(" ", 2);
            text.append("    %s @Test @DisplayName(\"%s it\") void %2$s() throws Exception { %s }%n".formatted(
                line.startsWith("@Review") ? "@Review" : "", method[0], method[1]));
        });
        Files.writeString(checks().resolve(name + ".java"), text + "}\n");
        return this;
    }

    CheckJob job() {
        return new CheckJob(FILE, home.resolve("src/main/java"), home.resolve("finished"), home.resolve("src/test/java"),
            home.resolve("signatures.txt"), home.resolve("target/lab"), Set.of(), Set.of(), CheckJob.When.AFTER_GREEN_CORE,
            false, null, new InsideRun());
    }

    /** An engine on the class path of this test. */
    public static CheckEngine engine(Path folder, long limitMs, Path... layers) {
        return engine(folder, limitMs, Pauses.WALL_CLOCK, layers);
    }

    static CheckEngine engine(Path folder, long limitMs, LongSupplier clockMs, Path... layers) {
        var root = Path.of("").toAbsolutePath().getParent().getParent().getParent();
        var classPath = LabClassPath.split(System.getProperty("java.class.path"), root);
        var ours = Stream.concat(classPath.ours().stream(), Arrays.stream(layers)).toList();
        return new CheckEngine(new LabClassPath(classPath.thirdParty(), ours), Path.of("target/classes").toAbsolutePath(), folder, limitMs,
            clockMs);
    }
}
