package brokerfromscratch.book;

import brokerfromscratch.lab.pieces.Piece;
import brokerfromscratch.lab.pieces.Pieces;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Makes the slide that a line {@code task::vote[]} in a deck stands for, which stays up while the room works. Its goal comes
 * from the chapter, its stub from the pieces, and its minutes from the lab's YAML file.
 *
 * @param name of the deck, the chapter and the lab: {@code 36-own-election}
 */
record TaskSlides(Path root, String name) {
    private static final Pattern LINE = Pattern.compile("(?m)^task::(.*)$");
    private static final Pattern ARGUMENTS = Pattern.compile("([\\w-]+)\\[(?:omit=([\\d+]+),?)?(?:weight=([1-9]\\d?))?]\\s*");
    /** The slide has a place of its own for the command, so this sentence and the rest of its paragraph are left out. */
    private static final Pattern HOW_TO_TEST = Pattern.compile("(?:(?:Test|Check) your answer with )?`\\./lab check .*");
    private static final Pattern LINK = Pattern.compile("xref:\\S+?\\[(.*?)]|<<[\\w-]+,(.*?)>>");
    private static final String CATCHING_UP = "A pair without the previous task types our answer to it, "
        + "because `./lab start --ours` would fill in this one, too. ";

    /**
     * @param omitted the blocks of the box, counted from 1, that the slide leaves to the slides before it
     * @param minutes its share of the step's {@code taskMinutes}
     */
    record Task(TaskBox box, List<String> omitted, int minutes, boolean beginsStep) {
        String id() {
            return "task-" + box.name();
        }
    }

    private record Line(TaskBox box, List<String> omitted, int weight) {}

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
            var minutes = Math.round(perWeight * (before + line.weight)) - Math.round(perWeight * before);
            tasks.add(new Task(line.box, line.omitted, (int) minutes, before == 0));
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
                "`%s` must name a task of lab %s, as in `task::NAME[omit=1+2,weight=3]`".formatted(line.group(), name)));
        return new Line(box, arguments.group(2) == null ? List.of() : List.of(arguments.group(2).split("\\+")),
            arguments.group(3) == null ? 1 : Integer.parseInt(arguments.group(3)));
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
            text = Sources.withInclude(text, LINE, Files.writeString(file, slide(task, piece, stubs)));
        }
        return text;
    }

    private static String slide(Task task, Piece stub, Pieces all) {
        var title = task.box.title();
        var start = stub.equals(all.tasks().get(0)) ? "[.first]`./lab start --tasks` [.files]#then write"
            : task.beginsStep ? "[.first]`./lab start` [.files]#then write" : "[.files]#You already have the stub: write";
        return """
            [.step.task#%s]
            == Your turn: %s

            [.now]
            *%d minutes* %s `%s`#

            %s
            [source.stub,java]
            .`%s`; chapter %d, step %d explains the code around it
            ----
            %s
            ----

            [.commands]
            %s

            [.notes]
            --
            %d minute. Leave this slide up while they work. %sThe chapter's hint, for a pair that is stuck:

            %s--

            """.formatted(task.id(), title.substring(0, 1).toLowerCase() + title.substring(1), task.minutes, start,
            stub.task().method(), goal(task), stub.file(), stub.lab(), stub.step(),
            String.join("\n", stub.added()).stripTrailing().stripIndent().strip(), commands(task, stub, all),
            Timing.STEP_MINUTES, task.beginsStep ? "" : CATCHING_UP, withoutLinks(task.box.hint()));
    }

    private static String goal(Task task) {
        var blocks = task.box.blocks();
        return IntStream.range(0, blocks.size()).filter(index -> !task.omitted.contains(String.valueOf(index + 1)))
            .mapToObj(blocks::get).filter(block -> !block.startsWith("piece::"))
            .map(block -> withoutLinks(HOW_TO_TEST.matcher(block).replaceAll(""))).collect(Collectors.joining("\n"));
    }

    private static String withoutLinks(String text) {
        return LINK.matcher(text).replaceAll("$1$2");
    }

    /** Catching up brings all stubs of a step, so only its first task offers that. Without a step, it also sets the pace. */
    private static String commands(Task task, Piece stub, Pieces all) {
        var beginsLab = all.tasks().stream().noneMatch(other -> other.lab() == stub.lab() && other.step() < stub.step());
        var behind = " · *Behind?* `./lab start %d %s--tasks --ours`".formatted(stub.lab(), beginsLab ? "" : stub.step() + " ");
        return "*Verdict:* `./lab check %d %d --rules` · *Stuck?* `./lab hint`".formatted(stub.lab(), stub.step())
            + (task.beginsStep ? behind : "");
    }
}
