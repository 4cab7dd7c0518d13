package brokerfromscratch.lab.course;

import brokerfromscratch.lab.InlineMarkup;
import brokerfromscratch.lab.Terminal;
import brokerfromscratch.lab.pieces.Piece;
import brokerfromscratch.lab.pieces.TaskBox;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A task's {@link TaskBox} as plain text, in which a paragraph is one line. Without the book, all parts are empty.
 *
 * @param requirements the goal, its list, and any example between that and the stub
 * @param tools        the fields and methods that an answer can use
 * @param whole        everything in the box, including its story and the stub
 * @param reasoning    why our answer is right, without its code
 */
public record TaskText(String question, List<String> requirements, List<String> tools, List<String> whole, List<String> hint,
        List<String> reasoning) {
    private static final TaskText NONE = new TaskText("", List.of(), List.of(), List.of(), List.of(), List.of());

    public static TaskText of(Piece task, Course course) {
        var lab = course.ownBrokerLab(task.lab());
        return TaskBox.allIn(Chapter.sourceOf(lab)).stream().filter(box -> box.name().equals(task.name())).findFirst()
            .map(box -> of(box, task, lab)).orElse(NONE);
    }

    private static TaskText of(TaskBox box, Piece task, CourseLab lab) {
        var beforeStub = box.afterStory().stream().takeWhile(block -> !TaskBox.isStub(block));
        var afterStub = box.blocks().stream().dropWhile(block -> !TaskBox.isStub(block)).skip(1);
        return new TaskText(InlineMarkup.removeFrom(box.title()),
            plain(beforeStub, lab).stream().filter(line -> !line.isEmpty()).toList(),
            plain(afterStub.map(TaskBox::withoutCommand), lab),
            plain(box.blocks().stream().map(block -> TaskBox.isStub(block) ? stubOf(task) : block), lab),
            plain(Stream.of(box.hint()), lab),
            plain(Stream.of(box.answer().replaceAll("(?m)^answer::.*", "")), lab));
    }

    private static String stubOf(Piece task) {
        var stub = listing(task.task().withStubIn(String.join("\n", task.added())));
        var replaced = String.join("\n", task.removed());
        return replaced.isBlank() ? stub : stub + "It replaces these lines:\n" + listing(replaced);
    }

    private static String listing(String code) {
        return "----\n" + code.stripTrailing().stripIndent().strip() + "\n----\n";
    }

    private static List<String> plain(Stream<String> blocks, CourseLab lab) {
        var lines = Chapter.ofExcerpt(lab, blocks.collect(Collectors.joining("\n"))).lines();
        return String.join("\n", lines).strip().lines().toList();
    }

    /** Prints the question and the requirements between two empty lines. */
    public void printTo(Terminal terminal) {
        if (!equals(NONE)) {
            terminal.say("%n%s", question);
            requirements.stream().flatMap(line -> Paragraph.broken(line, Paragraph.WIDTH - 1).stream()).forEach(terminal::say);
            terminal.say("");
        }
    }
}
