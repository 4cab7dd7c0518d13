package brokerfromscratch.lab.check;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import brokerfromscratch.lab.NotJudged;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("long")          // each case needs a new JVM
@DisplayName("Code that harms the process it runs in")
class HostileCodeTest {
    private static final long LIMIT_MS = 2_000;

    @TempDir
    private static Path folder;
    private static CheckEngine engine;

    @TempDir
    private Path labFolder;

    @BeforeAll
    static void start() {
        engine = SmallLab.engine(folder, LIMIT_MS);
    }

    @AfterAll
    static void stop() {
        engine.close();
    }

    /** Runs {@code tally.count(1)} between two checks that pass, with this body. */
    private LabReport check(String body) throws IOException {
        var lab = new SmallLab(labFolder).counting("if (n != 1) { return n; } " + body).check("CountCheck", "@Step(1)", """
            before expect("count(0)", tally.count(0)).toBe(0, "");
            during expect("count(1)", tally.count(1)).toBe(1, "");
            after expect("count(2)", tally.count(2)).toBe(2, "");
            """);
        engine.keepSpare();             // for the checks behind it: it starts meanwhile
        return engine.check(lab.job());
    }

    /** The one check that met it; those before and after it have passed. */
    private CheckResult during(String body) throws IOException {
        return during(body, Status.PASSED);
    }

    /** The one check that met it; the one before it has passed, and the one after it ended like this. */
    private CheckResult during(String body, Status after) throws IOException {
        var report = check(body);
        assertThat(report.checks()).extracting(CheckResult::status).containsExactly(Status.PASSED, Status.FAILED, after);
        return report.checks().get(1);
    }

    @Test
    @DisplayName("an endless loop is ended, and the line is named where it was then; the next checks would often meet it, too")
    void endlessLoop() throws IOException {
        assertThat(during("while (n == 1) { Thread.onSpinWait(); } return n;", Status.NOT_RUN).message())
            .isEqualTo("it had not finished after 2 s: your code was still in Tally.count, Tally.java:5");
    }

    @Test
    @DisplayName("a check that gives up on a busy computer gives no results, instead of counting as skipped")
    void noVerdict() throws IOException {
        var lab = new SmallLab(labFolder).counting("return n;").check("CountCheck", "@Step(1)",
            "one org.junit.jupiter.api.Assumptions.abort(\"the computer is busy\");");

        assertThatThrownBy(() -> engine.check(lab.job())).isInstanceOf(NotJudged.class).hasMessageContaining("not judged");
    }

    @Test
    @DisplayName("a process that gets no CPU time gives no results, and the computer is called busy")
    void busy() throws IOException {
        assumeTrue(Files.exists(Path.of("/bin/kill")), "there are no signals");
        var stop = "try { new ProcessBuilder(\"/bin/kill\", \"-STOP\", \"\" + ProcessHandle.current().pid()).start().waitFor(); }"
            + " catch (Exception e) { } return n;";
        var lab = new SmallLab(labFolder).counting(stop).check("CountCheck", "@Step(1)", "one tally.count(1);");

        try (var impatient = SmallLab.engine(folder, 500)) {
            assertThatThrownBy(() -> impatient.check(lab.job())).isInstanceOf(NotJudged.class)
                .hasMessageContaining("the computer is busy");
        }
    }

    @Test
    @DisplayName("System.exit costs its check, and the line is named that called it")
    void exit() throws IOException {
        assertThat(during("System.exit(0); return n;").message())
            .isEqualTo("System.exit was called, which ends the whole process: in Tally.count, Tally.java:5");
    }

    @Test
    @DisplayName("a process that ends without a word is noticed")
    void halt() throws IOException {
        assertThat(during("Runtime.getRuntime().halt(7); return n;").message()).contains("exited (exit code 7)");
    }

    @Test
    @DisplayName("the exit code of a kill fails a check only if it comes again, because anybody can kill a process")
    void killed() throws IOException {
        var once = "try { if (new java.io.File(\"once\").createNewFile()) Runtime.getRuntime().halt(137); } catch (Exception e) { }";

        assertThat(check(once + " return n;").checks()).hasSize(3).allMatch(CheckResult::passed);
        assertThat(during("Runtime.getRuntime().halt(137); return n;").message()).contains("exit code 137");
    }

    @Test
    @DisplayName("a failure isn't judged if the compiled checks were deleted meanwhile, and the next run compiles them again")
    void cleaned() throws IOException {
        var clean = "new java.io.File(System.getProperty(\"lab.output\"), \"checks/tally/CountCheck.class\").delete();";

        assertThatThrownBy(() -> check(clean + " return -1;")).isInstanceOf(NotJudged.class).hasMessageContaining("try again");
        assertThat(check("return n;").checks()).hasSize(3).allMatch(CheckResult::passed);
    }

    @Test
    @DisplayName("memory that runs out costs its check")
    void outOfMemory() throws IOException {
        assertThat(during("return new byte[1_000_000_000].length;").message()).isEqualTo("memory ran out (256 MB): in Tally.count, Tally.java:5");
    }

    @Test
    @DisplayName("a thread that is left behind is named, with the place where it is")
    void leak() throws IOException {
        var body = "new Thread(() -> { while (true) { Thread.yield(); } }, \"lonely\").start(); return n;";

        assertThat(during(body).message()).isEqualTo(
            "a thread was not stopped: \"lonely\" still runs, in Tally.count, Tally.java:5");
    }

    @Test
    @DisplayName("of an executor that is left behind it is said that its thread waits: no line of the learner's is there")
    void executor() throws IOException {
        var check = during("java.util.concurrent.Executors.newFixedThreadPool(1).submit(() -> 1); return n;");

        assertThat(check.message()).startsWith("a thread was not stopped: \"pool-")
            .endsWith("waits, as the threads of an executor do");
        assertThat(check.where()).isEmpty();
    }

    @Test
    @DisplayName("a lock that is never given back is called a lock, with who holds it, and not a loop")
    void deadlock() throws IOException {
        var body = "var held = new java.util.concurrent.CountDownLatch(1); var owner = new Thread(() -> { synchronized (this) {"
            + " held.countDown(); while (n == 1) { Thread.onSpinWait(); } } }, \"owner\"); owner.setDaemon(true); owner.start();"
            + " try { held.await(); } catch (InterruptedException e) { return 0; } synchronized (this) { return n; }";

        assertThat(during(body, Status.NOT_RUN).suspicion()).startsWith("It waited there for a lock that is held by the thread \"owner\".");
    }

    @Test
    @DisplayName("of a class that cannot be initialized the reason is told")
    void initializer() throws IOException {
        var check = during("class Late { static final int N = Integer.parseInt(\"x\"); } return Late.N;");

        assertThat(check.message()).isEqualTo(
            "NumberFormatException: For input string: \"x\" (while the class was initialized)");
    }

    @Test
    @DisplayName("a flood of output and a recursion without end harm nobody: what is beyond some lines is counted")
    void flood() throws IOException {
        var check = during("System.out.println(\"a line of twenty\\u0021\\u0021\\u0021\\u0021\"); return count(n) + 1;");

        assertThat(check.message()).contains("calls itself again and again", "StackOverflowError");
        assertThat(check.where()).containsExactly("Tally.count, Tally.java:5");
        assertThat(check.output().get(0)).isEqualTo("a line of twenty!!!!");
        assertThat(check.unshown()).isPositive();
    }
}
