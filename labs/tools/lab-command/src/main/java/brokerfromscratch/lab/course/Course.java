package brokerfromscratch.lab.course;

import brokerfromscratch.lab.LabException;
import brokerfromscratch.lab.OperatingSystem;
import brokerfromscratch.lab.Repository;
import brokerfromscratch.lab.WrongUse;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;

/** All labs in teaching order, including planned ones. They are listed in {@code course.yaml}. */
public final class Course {
    /** The lab for a newcomer: it needs no other lab, and no knowledge of networks. */
    private static final String FIRST_LAB = "02";

    private final Repository repository;
    private final List<Part> parts;

    /** @param title as in "I. One partition on disk" */
    public record Part(String title, List<CourseLab> labs) {}

    private record PartRow(String title, List<LabRow> labs) {}

    private record LabRow(String lab, String name, String packageName, String learn) {}

    private Course(Repository repository, List<Part> parts) {
        this.repository = repository;
        this.parts = parts;
    }

    public static Course of(Repository repository) {
        try (var table = Course.class.getResourceAsStream("course.yaml")) {
            var rows = YamlFile.read(table, PartRow[].class);
            return new Course(repository, Arrays.stream(rows).map(part -> new Part(part.title, part.labs.stream()
                .map(lab -> new CourseLab(repository, lab.lab, lab.name, lab.packageName, lab.learn)).toList())).toList());
        } catch (IOException e) {
            throw new IllegalStateException("broken invariant: this jar has a course.yaml that can be read", e);
        }
    }

    /** Returns what a newcomer does after the demo. The README and the book use the same words. */
    public static String afterTheDemo() {
        return "run %s start %s, and open the folder labs in your IDE".formatted(OperatingSystem.labCommand(), FIRST_LAB);
    }

    public List<Part> parts() {
        return parts;
    }

    public List<CourseLab> labs() {
        return parts.stream().flatMap(part -> part.labs.stream()).toList();
    }

    /** Returns the lab for {@code 2}, {@code 02}, {@code segments} or {@code 02-segments}. It may be only planned. */
    public CourseLab lab(String typed) {
        var word = typed.toLowerCase(Locale.ROOT);
        var wanted = word.matches("\\d") ? "0" + word : word;
        return labs().stream().filter(lab -> List.of(lab.lab(), lab.name(), lab.folder()).contains(wanted)).findFirst()
            .orElseThrow(() -> new WrongUse("there is no lab '%s'. Labs that exist: %s. The complete course: %s"
                .formatted(typed, existing(), OperatingSystem.labCommand())));
    }

    /** Returns the named lab. Without a name, it is the lab of the current directory, or else the one that was started last. */
    public CourseLab labOrCurrent(String typedOrNull, Progress progress) {
        if (typedOrNull != null) {
            return lab(typedOrNull);
        }
        return labOfFolder(Path.of("").toAbsolutePath()).or(() -> progress.current().map(this::lab))
            .orElseThrow(() -> new LabException("no lab is in progress. Name one, or start one: %s start %s"
                .formatted(OperatingSystem.labCommand(), recommended(progress))));
    }

    /** Returns the lab to start when none is in progress. */
    public String recommended(Progress progress) {
        return progress.isNew() && lab(FIRST_LAB).exists() ? FIRST_LAB : next("", progress).orElse(FIRST_LAB);
    }

    /**
     * Returns the next lab that is not finished, in the order of the course. After the last one, it goes on with those that the
     * learner has left out.
     *
     * @param done the lab before; "" for the first one
     */
    public Optional<String> next(String done, Progress progress) {
        var open = labs().stream().filter(CourseLab::exists).map(CourseLab::lab)
            .filter(lab -> !progress.lab(lab).isFinished()).toList();
        return open.stream().filter(lab -> lab.compareTo(done) > 0).findFirst().or(() -> open.stream().findFirst());
    }

    private Optional<CourseLab> labOfFolder(Path folder) {
        return labs().stream().filter(lab -> !lab.isOwnBroker())
            .filter(lab -> folder.startsWith(lab.home()) || folder.startsWith(lab.solution())).findFirst();
    }

    /** {@code 00-event-loop, 01-records}. */
    public String existing() {
        var names = labs().stream().filter(CourseLab::exists).map(CourseLab::folder).collect(Collectors.joining(", "));
        return names.isEmpty() ? "none yet" : names;
    }
}
