package brokerfromscratch.lab.classroom;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import brokerfromscratch.lab.LabException;
import brokerfromscratch.lab.Terminal;
import brokerfromscratch.lab.WrongUse;
import brokerfromscratch.lab.classroom.book.GradeBook;
import brokerfromscratch.lab.classroom.collecting.Inbox;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

@DisplayName("A second run of grade")
class TwoRunsTest {
    @TempDir
    private Path folder;
    private SmallClass small;
    private Path out;

    /** An empty file gets a row in the grade book, and needs no process for its checks. */
    @BeforeEach
    void handIn() throws IOException {
        small = SmallClass.in(folder);
        small.write("monday/ann.zip", "");
        small.write("friday/cem.zip", "");
        out = folder.resolve("grades");
    }

    @Test
    @DisplayName("stops while the first one has the grade book, and adds its rows when it's repeated")
    void sameBook() throws Exception {
        whileGrading(() -> assertThatThrownBy(() -> grade("friday", out.resolve("../grades"))).isInstanceOf(LabException.class)
            .hasMessageContainingAll(out.toString(), "Repeat this command when"));

        assertThat(grade("friday", out)).isZero();
        assertThat(out.resolve("grades.csv")).content(UTF_8).contains("ann.zip", "cem.zip");
    }

    @Test
    @DisplayName("neither reads nor changes the book before it stops")
    void untouched() throws Exception {
        whileGrading(() -> {
            small.write("grades/book/02-segments.json", "damaged");
            small.write("grades/.outcomes/saved.json", "{}");
            assertThatThrownBy(() -> grade("friday", out, "--again")).hasMessageContaining("Repeat this command");
            Files.delete(out.resolve("book/02-segments.json"));
            return assertThat(out.resolve(".outcomes/saved.json")).exists();
        });
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "a symbolic link needs special permissions")
    @DisplayName("also stops if it names the folder by a symbolic link")
    void link() throws Exception {
        whileGrading(() -> assertThatThrownBy(() -> grade("friday", Files.createSymbolicLink(folder.resolve("link"), out)))
            .hasMessageContaining("Repeat this command"));
    }

    @Test
    @DisplayName("leaves the first one's lock in place for other processes")
    void otherProcess() throws Exception {
        whileGrading(() -> {
            assertThatThrownBy(() -> grade("friday", out)).hasMessageContaining("Repeat this command");
            var java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
            var other = new ProcessBuilder(java, "-cp", "target/test-classes", Probe.class.getName(),
                out.resolve(GradeBook.LOCK).toString()).start();
            return assertThat(other.waitFor()).isEqualTo(Probe.LOCKED);
        });
    }

    @Test
    @DisplayName("works at the same time on another grade book")
    void otherBook() throws Exception {
        whileGrading(() -> assertThat(grade("friday", folder.resolve("other"))).isZero());
    }

    @Test
    @DisplayName("works after a run that has failed, and doesn't take the lock file for a submission or an edit")
    void afterAFailure() throws Exception {
        out = folder.resolve("monday");
        small.write("monday/book/02-segments.json", "damaged");
        assertThatThrownBy(() -> grade("monday", out)).hasMessageContaining("cannot be read");
        Files.delete(out.resolve("book/02-segments.json"));

        assertThat(grade("monday", out)).isZero();
        assertThat(out.resolve("grades.csv")).content(UTF_8).contains("ann.zip").doesNotContain(GradeBook.LOCK);
        assertThat(out.resolve(Inbox.BACKUPS)).doesNotExist();
    }

    @Test
    @DisplayName("can't be ruled out if the grade book can't be locked, so grade stops with the reason")
    void withoutLocks() throws Exception {
        Files.createDirectories(out.resolve(GradeBook.LOCK));

        assertThatThrownBy(() -> grade("monday", out)).isInstanceOf(LabException.class)
            .hasMessageContainingAll(GradeBook.LOCK, "can't be locked", "No mark has changed");
        assertThat(out.resolve(GradeBook.FOLDER)).doesNotExist();
    }

    @Test
    @DisplayName("keeps its marks if it ran where the lock doesn't reach, as in a synchronized folder")
    void otherComputer() throws Exception {
        grade("friday", folder.resolve("other"));
        var theirs = Files.readString(folder.resolve("other/book/without-a-lab.json"));

        assertThatThrownBy(() -> whileGrading(() -> {
            small.write("grades/book/without-a-lab.json", theirs);
            return theirs;
        })).isInstanceOf(LabException.class).hasMessageContaining("has changed during this run");
        assertThat(out.resolve("book/without-a-lab.json")).content(UTF_8).isEqualTo(theirs);
    }

    @Test
    @DisplayName("doesn't say that it begins a new grade book, unless --out names another folder")
    void newBook() throws Exception {
        assertThat(printedBy(command("monday", out))).contains("begins a new grade book in " + out);
        assertThat(printedBy(command("friday", out))).doesNotContain("new grade book");
        assertThat(printedBy(command("friday", folder.resolve("grades-2")))).contains("begins a new grade book");
    }

    @Test
    @DisplayName("is refused without --out, and creates nothing")
    void withoutBook() {
        var command = CommandLine.populateCommand(new GradeCommand(), folder.resolve("friday").toString());

        assertThatThrownBy(() -> printedBy(command)).isInstanceOf(WrongUse.class).hasMessageContaining("--out is missing");
        assertThat(folder.resolve("friday").toFile().list()).containsExactly("cem.zip");
    }

    private String printedBy(GradeCommand command) throws Exception {
        var printed = new ArrayList<Terminal.Said>();
        command.grade(small.repository(), Terminal.recording(printed), null);
        return printed.stream().map(Terminal.Said::text).collect(Collectors.joining("\n"));
    }

    /** Runs the action when the first run prints its warning, which is after it has read the book. */
    private void whileGrading(Callable<?> action) throws Exception {
        var done = new ArrayList<Object>();
        List<Terminal.Said> printed = new ArrayList<>() {
            @Override
            public boolean add(Terminal.Said line) {
                if (done.isEmpty()) {
                    assertThatCode(() -> done.add(action.call())).doesNotThrowAnyException();
                }
                return true;
            }
        };
        assertThat(command("monday", out).grade(small.repository(), Terminal.recording(printed), null)).isZero();
        assertThat(done).hasSize(1);
    }

    private int grade(String sent, Path book, String... options) throws Exception {
        return command(sent, book, options).grade(small.repository(), Terminal.recording(new ArrayList<>()), null);
    }

    private GradeCommand command(String sent, Path book, String... options) {
        var arguments = Stream.concat(Stream.of(folder.resolve(sent).toString(), "--out", book.toString()), Stream.of(options));
        return CommandLine.populateCommand(new GradeCommand(), arguments.toArray(String[]::new));
    }

    /** Tries to lock a file from another process. */
    static final class Probe {
        static final int LOCKED = 7;

        private Probe() {}

        public static void main(String[] arguments) throws IOException {
            try (var file = FileChannel.open(Path.of(arguments[0]), StandardOpenOption.WRITE)) {
                System.exit(file.tryLock() == null ? LOCKED : 0);
            }
        }
    }
}
