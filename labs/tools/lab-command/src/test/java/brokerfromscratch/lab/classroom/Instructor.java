package brokerfromscratch.lab.classroom;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import brokerfromscratch.lab.Repository;
import brokerfromscratch.lab.Terminal;
import brokerfromscratch.lab.classroom.collecting.CoverSheet;
import brokerfromscratch.lab.classroom.common.TextFiles;
import brokerfromscratch.lab.classroom.running.SavedTasks;
import brokerfromscratch.lab.classroom.showing.SampleTerm;
import brokerfromscratch.lab.course.Course;
import brokerfromscratch.lab.course.OwnBrokerLab;
import brokerfromscratch.lab.project.ProjectRecord;
import brokerfromscratch.lab.rules.Verdict;
import brokerfromscratch.lab.tasks.TaskResult;
import brokerfromscratch.lab.tasks.TaskResult.State;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import picocli.CommandLine;

/**
 * Collects hand-in files for labs 31 to 38 and runs {@code lab grade} on them. The results of their quick tests are already
 * stored in the grade book, so no code runs.
 */
public record Instructor(Path folder) {
    static final Repository REPOSITORY = new Repository(Path.of("../../..").toAbsolutePath().normalize());
    static final List<OwnBrokerLab> LABS = Course.of(REPOSITORY).ownBrokerLabs().subList(0, RandomTerm.WEEKS);
    static final List<TaskResult> TASKS = LABS.get(0).pieces().tasks().stream()
        .filter(task -> task.lab() <= 33 && task.task().earnsPoints())
        .map(task -> new TaskResult(task.id(), task.step(), Verdict.titleOf(task), State.OPEN, "")).toList();

    private static final String SOURCE = "ownbroker/Main.java";
    private static final String SOURCES = "labs/31-38-own-broker/src/main/java/";

    Path out() {
        return folder.resolve("grades");
    }

    /**
     * Writes a hand-in file, for the last lab of which it has a task.
     *
     * @param path   below the instructor's folder. Moodle and Canvas have put its last parts into a download
     * @param number tells its code from that in other files, and gives its time
     * @param states of the first tasks
     */
    void collect(String path, String name, int number, List<State> states) throws IOException {
        var results = IntStream.range(0, states.size()).mapToObj(i -> new TaskResult(TASKS.get(i).id(), TASKS.get(i).step(),
            TASKS.get(i).method(), states.get(i), "", states.get(i) == State.SOLVED ? false : null)).toList();
        var last = results.get(results.size() - 1).lab();
        var sources = Map.of(SOURCE, "package ownbroker;\nclass Main {\n int v%d;\n}\n".formatted(number));
        var sheet = Map.of("name", name, "lab", last, "time", Instant.ofEpochSecond(1_800_000_000L + number).toString());
        var file = Files.createDirectories(folder.resolve(path).getParent()).resolve(Path.of(path).getFileName());
        try (var zip = new ZipOutputStream(Files.newOutputStream(file))) {
            for (var entry : Map.of(CoverSheet.FILE, TextFiles.JSON.writeValueAsString(sheet), SOURCES + SOURCE,
                sources.get(SOURCE), SOURCES + ProjectRecord.PATH, "pace: tasks\n").entrySet()) {
                zip.putNextEntry(new ZipEntry(entry.getKey()));
                zip.write(entry.getValue().getBytes(UTF_8));
            }
        }
        for (var lab : LABS) {
            store(lab, sources, results);
        }
    }

    private void store(OwnBrokerLab lab, Map<String, String> written, List<TaskResult> results) throws IOException {
        var sources = new TreeMap<>(lab.starters().texts());
        sources.putAll(written);
        var upToLab = Stream.concat(results.stream(), TASKS.stream().skip(results.size()))
            .filter(task -> task.lab().compareTo(lab.lab()) <= 0).toList();
        SavedTasks.put(out(), lab, sources, upToLab);
    }

    String roster(String text) throws IOException {
        return "--roster=" + Files.writeString(folder.resolve("class.csv"), text);
    }

    /** Runs {@code lab grade}, which must succeed, and returns what it prints. */
    public String grade(String sent, String... options) throws IOException, InterruptedException {
        var printed = new ArrayList<Terminal.Said>();
        var arguments = Stream.concat(Stream.of(folder.resolve(sent).toString(), "--out", out().toString()), Stream.of(options));
        var exitCode = CommandLine.populateCommand(new GradeCommand(), arguments.toArray(String[]::new))
            .grade(REPOSITORY, Terminal.recording(printed), (any, run) -> {
                throw new AssertionError("the checks must not run");
            });
        var text = printed.stream().map(line -> line.text() + "\n").collect(Collectors.joining());
        assertThat(exitCode).as(text).isZero();
        return text;
    }

    List<Map<String, String>> table(String name) throws IOException {
        return SampleTerm.rowsOf(out().resolve(name));
    }

    /** Returns everybody's name and points in a lab, as in {@code Ada 2}. */
    List<String> marks(int lab) throws IOException {
        return table("totals.csv").stream()
            .map(row -> (row.get("name") + " " + row.get(LABS.get(lab - 31).folder())).strip()).toList();
    }
}
