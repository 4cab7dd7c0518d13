package brokerfromscratch.lab.check;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("long")
@DisplayName("A process that is reused for many jobs")
class RunnerHeapTest {
    @TempDir
    private static Path folder;
    private static CheckEngine engine;

    @BeforeAll
    static void start() {
        engine = SmallLab.engine(folder, 10_000);
    }

    @AfterAll
    static void stop() {
        engine.close();
    }

    private static CheckResult check(String body) throws IOException {
        var lab = new SmallLab(folder).counting("return n;").check("CountCheck", "@Step(1)", "one " + body);
        var report = engine.check(lab.job());
        assertThat(report.checks()).hasSize(1);
        return report.checks().getFirst();
    }

    @Test
    @DisplayName("doesn't keep the classes of an earlier job")
    void releasesClasses() throws IOException {
        check("System.getProperties().put(\"earlier\", new java.lang.ref.WeakReference<>(getClass().getClassLoader()));");

        assertThat(check("System.gc(); "
            + "Assertions.assertNull(((java.lang.ref.Reference<?>) System.getProperties().get(\"earlier\")).get());"))
            .matches(CheckResult::passed);
    }

    @Test
    @DisplayName("is replaced before what earlier jobs have left fills its heap")
    void isReplaced() throws IOException {
        for (var job = 0; job < 2; job++) {
            assertThat(check("System.getProperties().put(new Object(), new byte[135][1_000_000]);")).matches(CheckResult::passed);
        }
    }

    @Test
    @DisplayName("reports a heap that stays full, even if another thread keeps the process alive")
    void staysFull() throws IOException {
        var result = check("new java.util.Timer(); var kept = new java.util.LinkedList<Object>(); "
            + "System.getProperties().put(kept.hashCode(), kept); "
            + "for (var size = 1 << 20; size > 1_000; size /= 32) { "
            + "try { while (true) { kept.add(new byte[size]); } } catch (OutOfMemoryError e) { } } "
            + "while (true) { kept.add(null); }");

        assertThat(result.message()).startsWith("memory ran out (256 MB)");
    }
}
