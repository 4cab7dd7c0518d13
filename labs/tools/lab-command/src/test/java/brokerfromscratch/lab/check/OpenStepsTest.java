package brokerfromscratch.lab.check;

import static org.assertj.core.api.Assertions.assertThat;

import brokerfromscratch.lab.marks.MarkedLayer;
import brokerfromscratch.lab.steps.LabFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A lab of three steps: {@code Counter} is the learner's; {@code Tally} and {@code Report} are given, and have an open method each. */
@DisplayName("Open steps")
@Tag("long")
class OpenStepsTest {
    private static final LabFile LAB = new LabFile("98", "tally", "Tally", "tally", "to count", "It counts.", List.of(
        new LabFile.Step(1, "Count", LabFile.Kind.core, 10, "Counter.java", null, List.of(), true, List.of(3), 0),
        new LabFile.Step(2, "Add", LabFile.Kind.core, 10, "Tally.java", "add", List.of(), false, List.of(), 0),
        new LabFile.Step(3, "Show", LabFile.Kind.core, 10, "Report.java", "show", List.of(), false, List.of(), 0)), null,
        1, null, 0, 0);
    private static final String COUNTER = """
        package tally;

        /** Counts. */
        public final class Counter {
            // lesson-member::step1[]
            private int count;
            // end::step1

            public int up() {
                // lesson::step1[todo="what must it remember?"]
                return ++count;
                // end::step1
            }
        }
        """;
    private static final String TALLY = """
        package tally;

        import java.util.ArrayList;
        import java.util.List;

        /** Keeps what was counted. */
        public final class Tally {
            final List<String> all = new ArrayList<>();
            private final Counter counter = new Counter();

            public int add(String what) {
                // lesson::step2[todo="count it"]
                all.add(what);
                return counter.up();
                // end::step2
            }
        }
        """;
    private static final String REPORT = """
        package tally;

        /** Shows what was counted. */
        public final class Report {
            private final Tally tally;

            public Report(Tally tally) {
                this.tally = tally;
            }

            public String show() {
                // lesson::step3[todo="join them"]
                return joined(tally.all.size() + ": ");
                // end::step3
            }

            // lesson-member::step3[]
            private String joined(String first) {
                return first + String.join(", ", tally.all);
            }
            // end::step3
        }
        """;

    private static CheckEngine engine;

    @TempDir
    private static Path folder;
    @TempDir
    private Path root;

    /** The finished classes are on the class path, as those of a layer are. */
    @BeforeAll
    static void start() throws IOException {
        write(finished().resolve("tally/Counter.java"), COUNTER);
        write(finished().resolve("tally/Tally.java"), TALLY);
        write(finished().resolve("tally/Report.java"), REPORT);
        var classes = folder.resolve("solutions/98-tally/target/classes");
        assertThat(new Compilation().compile(List.of(finished()), List.of(), classes)).isEmpty();
        engine = SmallLab.engine(folder, 10_000, classes);
    }

    @AfterAll
    static void stop() {
        engine.close();
    }

    @BeforeEach
    void aLab() throws IOException {
        for (var starter : MarkedLayer.read(finished(), LAB, source -> {}).starters().entrySet()) {
            write(root.resolve("labs/98-tally/src/main/java").resolve(starter.getKey()), starter.getValue());
        }
        check("CounterCheck", "@Step(1)", "expect(\"up\", new Counter().up()).toBe(1, \"\");");
        check("AddCheck", "@Step(2)", "expect(\"add\", new Tally().add(\"a\")).toBe(1, \"\");");
        check("ShowCheck", "@Step(3)", "var t = new Tally(); t.add(\"a\"); expect(\"show\", new Report(t).show()).toBe(\"1: a\", \"\");");
        check("LastCheck", "@Moment", "var t = new Tally(); t.add(\"a\"); System.out.println(new Report(t).show());");
    }

    @Test
    @DisplayName("are not graded with the finished code that completes them: the starter scores nothing")
    void starter() {
        var report = engine.check(job().withMoment(CheckJob.When.ALWAYS));

        assertThat(report.problem()).isNull();
        assertThat(report.checks()).filteredOn(check -> !check.isMoment()).extracting(CheckResult::status).containsOnly(Status.TODO);
        assertThat(report.isMomentGreen()).as("complete with finished code").isTrue();
    }

    @Test
    @DisplayName("do not keep a learner from doing the last one first")
    void lastFirst() throws IOException {
        learner("Report", "throw todo(\"Lab 98, step 3: join them\");", "return tally.all.size() + \": \" + tally.all.get(0);");

        assertThat(List.of(1, 2, 3)).extracting(engine.check(job())::isGreen).containsExactly(false, false, true);
    }

    @Test
    @DisplayName("use the learner's own class as soon as it is green, and the finished one before")
    void ownClass() throws IOException {
        learner("Tally", "throw todo(\"Lab 98, step 2: count it\");", "return counter.up();");
        learner("Counter", "throw todo(\"Lab 98, step 1: what must it remember?\");", "return 7;");
        assertThat(List.of(1, 2)).extracting(engine.check(job())::isGreen).containsExactly(false, true);

        learner("Counter", "return 7;", "System.out.println(\"mine\"); return 1;");
        var report = engine.check(job());
        assertThat(report.isGreen(2)).isTrue();
        assertThat(report.check("AddCheck.works").orElseThrow().output()).containsExactly("mine");
    }

    @Test
    @DisplayName("and wrong ones do not make a step red that is checked without them")
    void without() throws IOException {
        check("CounterCheck", "@Step(1)", "expect(\"show\", new Report(new Tally()).show()).toBe(\"0: \", \"\");");
        learner("Report", "throw todo(\"Lab 98, step 3: join them\");", "return \"wrong\";");

        assertThat(List.of(1, 3)).extracting(engine.check(job())::isGreen).containsExactly(true, false);
    }

    @Test
    @DisplayName("leave each line of the learner at its number, and an error in it is shown where it is")
    void lines() throws IOException {
        learner("Report", "throw todo(\"Lab 98, step 3: join them\");", "return tally.all.get(9);");
        var line = lineOf("Report", "all.get(9)");
        assertThat(engine.check(job()).check("ShowCheck.works").orElseThrow().where()).containsExactly("Report.show, Report.java:" + line);

        learner("Report", "tally.all.get(9);", "tally.al.get(9);");
        assertThat(engine.check(job()).problem().lines().get(0)).endsWith("Report.java:" + line);
    }

    @Test
    @DisplayName("keep the learner's own file while another one uses what they have added to it")
    void added() throws IOException {
        learner("Counter", "public int up() {", "int one() {\n        return 1;\n    }\n\n    public int up() {");
        learner("Tally", "throw todo(\"Lab 98, step 2: count it\");", "return counter.one();");

        assertThat(List.of(1, 2)).extracting(engine.check(job())::isGreen).containsExactly(false, true);
    }

    private CheckJob job() {
        var home = root.resolve("labs/98-tally");
        return new CheckJob(LAB, home.resolve("src/main/java"), finished(), home.resolve("src/test/java"), null,
            home.resolve("target/lab"), Set.of(), Set.of(), CheckJob.When.AFTER_GREEN_CORE, false, null,
            new InsideRun());
    }

    private static Path finished() {
        return folder.resolve("solutions/98-tally/src/main/java");
    }

    private void check(String name, String annotation, String body) throws IOException {
        write(root.resolve("labs/98-tally/src/test/java/tally/" + name + ".java"), """
            package tally;

            import static brokerfromscratch.testkit.check.Expect.expect;

            import brokerfromscratch.testkit.check.*;
            import org.junit.jupiter.api.*;

            %s class %s {
                @Test @DisplayName("it works") void works() { %s }
            }
            """.formatted(annotation, name, body));
    }

    private void learner(String name, String text, String with) throws IOException {
        var file = root.resolve("labs/98-tally/src/main/java/tally/" + name + ".java");
        assertThat(Files.readString(file)).contains(text);
        Files.writeString(file, Files.readString(file).replace(text, with));
    }

    private int lineOf(String name, String text) throws IOException {
        var lines = Files.readAllLines(root.resolve("labs/98-tally/src/main/java/tally/" + name + ".java"));
        return 1 + lines.indexOf(lines.stream().filter(line -> line.contains(text)).findFirst().orElseThrow());
    }

    private static void write(Path file, String text) throws IOException {
        Files.createDirectories(file.getParent());
        Files.writeString(file, text);
    }

    @Test
    @DisplayName("and a wrong step do not make a later, correct one red")
    void earlierIsRed() throws IOException {
        learner("Tally", "throw todo(\"Lab 98, step 2: count it\");", "return 7;");
        learner("Report", "throw todo(\"Lab 98, step 3: join them\");", "return tally.all.size() + \": \" + tally.all.get(0);");

        assertThat(List.of(2, 3)).extracting(engine.check(job())::isGreen).containsExactly(false, true);
    }

    @Test
    @DisplayName("and a step that is wrong, but green, is named by the checks that it makes fail")
    void earlierIsGreen() throws IOException {
        learner("Tally", "throw todo(\"Lab 98, step 2: count it\");", "return counter.up();");
        learner("Report", "throw todo(\"Lab 98, step 3: join them\");", "return tally.all.size() + \": \" + tally.all.get(0);");

        var check = engine.check(job()).check("ShowCheck.works").orElseThrow();
        assertThat(check.status()).isEqualTo(Status.FAILED);
        assertThat(check.suspicion()).startsWith("A likely cause: your code of step 2, in Tally.java.");
    }
}
