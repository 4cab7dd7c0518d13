package brokerfromscratch.book;

import brokerfromscratch.lab.pieces.Piece;
import brokerfromscratch.lab.pieces.Pieces;
import brokerfromscratch.lab.pieces.TaskBox;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Makes the slide that a line {@code task::vote[]} in a deck stands for, which stays up while the room works. Its goal comes
 * from the chapter, its stub from the pieces, and its minutes from that line, or else from the lab's YAML file.
 *
 * @param name of the deck, the chapter and the lab: {@code 36-own-election}
 */
record TaskSlides(Path root, String name) {
    private static final Pattern LINE = Pattern.compile("(?m)^task::(.*)$");
    /** Older decks have {@code omit=1+2}. It is ignored, because only the box can tell its story from its requirements. */
    private static final Pattern ARGUMENTS =
        Pattern.compile("([\\w-]+)\\[(?:omit=[\\d+]+,?)?(?:weight=([1-9]\\d?)|minutes=([1-9]\\d?))?]\\s*");
    private static final Pattern LINK = Pattern.compile("xref:\\S+?\\[(.*?)]|<<[\\w-]+,(.*?)>>");
    private static final Pattern SENTENCE_GAP = Pattern.compile("(?<=\\.)\\s+(?=[A-Z`])");
    /** What fits across a slide at the size of a stub's code. */
    private static final int COLUMNS = 84;

    /** @param minutes as the deck says, or else its share of the step's {@code taskMinutes}, which include the reading */
    record Task(TaskBox box, int minutes) {
        String id() {
            return "task-" + box.name();
        }
    }

    private record Line(TaskBox box, int weight, Optional<Integer> minutes) {}

    /** Returns what the deck's lines with {@code task::} stand for, in their order. */
    List<Task> in(String deck) throws IOException {
        var found = LINE.matcher(deck).results().toList();
        var boxes = found.isEmpty() ? List.<TaskBox>of() : boxes();
        var lines = found.stream().map(line -> parsed(line, boxes)).toList();
        var tasks = new ArrayList<Task>();
        for (var line : lines) {
            var step = line.box.step();
            var before = weightIn(step, lines.subList(0, tasks.size()));
            var perWeight = (double) taskMinutes(step) / weightIn(step, lines);
            // Rounding both ends makes the shares add up to the step's minutes.
            var share = Math.round(perWeight * (before + line.weight)) - Math.round(perWeight * before);
            tasks.add(new Task(line.box, line.minutes.orElse((int) share)));
        }
        return tasks;
    }

    List<TaskBox> boxes() throws IOException {
        return TaskBox.allIn(LabSteps.chapter(root, name));
    }

    private Line parsed(MatchResult line, List<TaskBox> boxes) {
        var arguments = ARGUMENTS.matcher(line.group(1));
        var box = boxes.stream().filter(each -> arguments.matches() && each.name().equals(arguments.group(1))).findFirst()
            .orElseThrow(() -> new IllegalArgumentException(
                "`%s` must name a task of lab %s, as in `task::NAME[minutes=20]`".formatted(line.group(), name)));
        return new Line(box, arguments.group(2) == null ? 1 : Integer.parseInt(arguments.group(2)),
            Optional.ofNullable(arguments.group(3)).map(Integer::valueOf));
    }

    private static int weightIn(int step, List<Line> lines) {
        return lines.stream().filter(line -> line.box.step() == step).mapToInt(Line::weight).sum();
    }

    private int taskMinutes(int step) throws IOException {
        return (int) LabSteps.of(root, name).get(step - 1).get("taskMinutes");
    }

    /** Writes the slides into {@code work}, and returns the deck with an include for each. Its lines keep their numbers. */
    String includedIn(String deck, Path work, Problems problems) throws IOException {
        var shown = in(deck);
        var wanted = boxes().stream().map(TaskBox::name).toList();
        if (!shown.stream().map(task -> task.box.name()).toList().equals(wanted)) {
            problems.add("slides/" + name + ".adoc", "it needs a line `task::NAME[]` for each of " + wanted + ", in order");
        }
        var stubs = Pieces.read(root.resolve(SmallBrokerMacro.MODULE)).withStubs();
        var text = deck;
        for (var task : shown) {
            var piece = stubs.named(Integer.parseInt(name.substring(0, 2)), task.box.name());
            var file = Files.createDirectories(work).resolve(name + "-" + task.id() + ".adoc");
            text = Sources.withInclude(text, LINE, Files.writeString(file, slide(task, piece)));
        }
        return text;
    }

    private static String slide(Task task, Piece stub) {
        var title = task.box.title();
        return """
            [.step.task#%s]
            == Your turn: %s

            [.now]
            *%d minutes* [.first]`./lab start %s` [.files]#in `%s`#

            %s
            [.commands]
            %s

            [.notes]
            --
            %d minute. Leave this slide up while they work. Its first command is safe for every pair: it fills in only \
            earlier tasks that don't pass. The chapter's hint, for a pair that is stuck:

            %s--

            """.formatted(task.id(), title.substring(0, 1).toLowerCase() + title.substring(1), task.minutes,
            stub.task().typed(), stub.file(), content(task.box, stub), commands(stub), Timing.STEP_MINUTES,
            withoutLinks(task.box.hint()));
    }

    private static String content(TaskBox box, Piece stub) {
        var shown = new ArrayList<String>();
        var previous = "";
        for (var block : box.afterStory()) {
            var text = withoutLinks(TaskBox.withoutCommand(block));
            if (TaskBox.isStub(block)) {
                shown.add(listing(stub));
            } else {
                shown.add(TaskBox.isStub(previous) ? helpers(text) : text);
            }
            previous = block;
        }
        return String.join("\n", shown);
    }

    /** Turns the paragraph after the stub, which names what an answer can use, into a list of its sentences. */
    private static String helpers(String paragraph) {
        return paragraph.isBlank() ? "" : "[.helpers]\n* " + SENTENCE_GAP.matcher(paragraph.strip()).replaceAll("\n* ") + "\n";
    }

    /** Leaves out the stub's comments, which repeat the slide, and breaks a long signature before its parameters. */
    private static String listing(Piece stub) {
        return String.join("\n", stub.added()).stripTrailing().stripIndent().lines()
            .filter(line -> !line.matches("\\s*([/*].*)?"))
            .map(line -> line.length() > COLUMNS ? line.replaceFirst("\\(", "(\n        ") : line)
            .collect(Collectors.joining("\n", "[source.stub,java]\n----\n", "\n----\n"));
    }

    private static String withoutLinks(String text) {
        return LINK.matcher(text).replaceAll("$1$2");
    }

    private static String commands(Piece stub) {
        return "*Verdict:* `./lab watch` or `./lab check %1$d %2$d --rules` · *Stuck?* `./lab hint`, or chapter %1$d"
            .formatted(stub.lab(), stub.step());
    }
}
