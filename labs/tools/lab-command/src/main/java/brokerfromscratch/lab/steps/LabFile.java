package brokerfromscratch.lab.steps;

import brokerfromscratch.lab.WrongUse;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import java.io.Serializable;
import java.nio.file.Path;
import java.util.List;

/**
 * Describes a lab to the {@code lab} command: the file {@code labs/NN-name/lab.yaml}. Longer texts are in its chapter
 * of the book, from which README.adoc is generated.
 *
 * @param lab         two digits
 * @param name        the folder is {@code lab-name}
 * @param packageName of the classes that the learner writes
 * @param learn       one line for the list of labs
 * @param moment      one sentence: what happens at the end of the lab
 * @param steps       in order, numbered from 1
 * @param breaks      the program behind {@code lab break}
 * @param edition     1 by default. The next number means that files of the edition before do not fit: the learner starts again,
 *                    and the old files are saved
 * @param changes     one or two sentences for learners who know the edition before: what is different
 * @param minutes     for all of the lab: reading, core steps and the moment, as in the table of its chapter
 * @param taskMinutes the same for a reader who writes only the tasks; 0 outside labs 31 to 38
 */
@JsonIgnoreProperties("page")                    // in older clones, which `lab import` reads
public record LabFile(String lab, String name, String title, String packageName, String learn, String moment,
        List<Step> steps, Breaks breaks, int edition, String changes, int minutes, int taskMinutes) implements Serializable {

    /**
     * A step. Its checks are in classes with {@code @Step(number)}.
     *
     * @param kind    core, or stretch
     * @param minutes planned for the step, reading included
     * @param file    the file to open, without its folder. In labs 31 to 38: where most of our code of it is, with commas
     * @param member  the method or class in it where the learner begins
     * @param hints   each one gives away more; at least one has the level {@code idea}
     * @param yours   true if the learner writes the complete class in {@code file}, not only parts of it
     * @param without steps whose finished code is used while this step is checked
     * @param taskMinutes planned for a reader who writes only the step's tasks; 0 outside labs 31 to 38
     */
    public record Step(int number, String title, Kind kind, int minutes, String file, String member, List<Hint> hints,
            boolean yours, List<Integer> without, int taskMinutes) implements Serializable {
        public Step {
            hints = listOrEmpty(hints);
            without = listOrEmpty(without);
        }
    }

    /** Core steps contain the idea of the lab. Stretch steps are for another evening. */
    public enum Kind { core, stretch }

    /** @param level a question, the idea, or nearly the code */
    public record Hint(Level level, String text) implements Serializable {}

    public enum Level { question, idea, code }

    /**
     * The opening failure of the chapter.
     *
     * @param main    a class with a main method in the lab's {@code src/test/java}
     * @param mistake the name of a wrong answer that replaces the finished code while it runs; null for none
     */
    @JsonIgnoreProperties("next")                // in older clones, too
    public record Breaks(String main, String mistake) implements Serializable {}

    public LabFile {
        steps = listOrEmpty(steps);
        edition = Math.max(1, edition);
        minutes = minutes > 0 ? minutes
            : steps.stream().filter(step -> step.kind() == Kind.core).mapToInt(Step::minutes).sum();
    }

    /** Reads {@code lab.yaml}. Errors are reported with their line. */
    public static LabFile read(Path file) {
        return YamlFile.read(file, LabFile.class);
    }

    /** {@code 02-segments}. */
    public String folder() {
        return lab + "-" + name;
    }

    /** The step with this number. */
    public Step step(int number) {
        return steps.stream().filter(step -> step.number() == number).findFirst().orElseThrow(() -> new WrongUse(
                "lab %s has no step %d; it has steps 1 to %d".formatted(lab, number, steps.size())));
    }

    /** True if other steps are checked with the finished code of this one until it is green. */
    public boolean isReplacedIfRed(int number) {
        return steps.stream().anyMatch(step -> step.number() == number && step.yours() || step.without().contains(number));
    }

    private static <T> List<T> listOrEmpty(List<T> list) {
        return list == null ? List.of() : List.copyOf(list);
    }
}
