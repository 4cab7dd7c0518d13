package brokerfromscratch.book;

import brokerfromscratch.book.Workshop.Part;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.asciidoctor.ast.StructuralNode;
import org.asciidoctor.extension.BlockMacroProcessor;

/** The macro {@code timetable::storage[]}: a table of a workshop's parts, with their times and the numbers of their slides. */
final class Timetables extends BlockMacroProcessor {
    private final Path root;
    private final Problems problems;

    Timetables(Path root, Problems problems) {
        super("timetable");
        this.root = root;
        this.problems = problems;
    }

    @Override
    public StructuralNode process(StructuralNode parent, String name, Map<String, Object> attributes) {
        if (!Files.exists(root.resolve("slides/workshops/" + name + ".yaml"))) {
            problems.add("slides/workshops/" + name + ".yaml", "a page shows its timetable, but the file is missing");
        }
        parseContent(parent, lines(root, name));
        return null;
    }

    /** Returns the timetable as AsciiDoc. The decks are built after the book, so a faulty workshop must not stop it. */
    static List<String> lines(Path root, String name) {
        return Workshop.read(root, name, new Problems()).map(Timetables::table)
            .orElse(List.of("This timetable can't be shown; `./lab slides " + name + "` says why."));
    }

    static List<String> table(Workshop workshop) {
        var lines = new ArrayList<>(List.of("." + workshop.title() + ": `./lab slides " + workshop.name() + "`",
            "[cols=\"2,2,9,2\"]", "|===", "|Time |Minutes |What |Slide", ""));
        var slide = 1;
        for (int i = 0; i < workshop.parts().size(); i++) {
            var part = workshop.parts().get(i);
            lines.add("|" + workshop.startOf(i) + " |" + workshop.roundedMinutesOf(i) + " |" + part.title().replace("|", "\\|")
                + steps(part) + tasks(part) + " |" + slide);
            slide += (slide == 1 ? 2 : 0) + (part.isBreak() ? 1 : part.slides().size());      // 2: the welcome and the plan
        }
        var end = workshop.startOf(workshop.parts().size());
        var spare = workshop.roundedSpare();
        lines.add("|" + end + " |" + spare + " |Spare, until " + end.plusMinutes(spare) + " |");
        lines.add("|===");
        return lines;
    }

    private static String tasks(Part part) {
        var byLab = part.slides().stream().filter(slide -> slide.id().startsWith("task-"))
            .collect(Collectors.groupingBy(slide -> slide.deck().number(), TreeMap::new, Collectors.counting()));
        return byLab.entrySet().stream()
            .map(lab -> " (lab %s, %d task%s)".formatted(lab.getKey(), lab.getValue(), lab.getValue() == 1 ? "" : "s"))
            .collect(Collectors.joining());
    }

    private static String steps(Part part) {
        var steps = part.slides().stream().filter(slide -> slide.id().startsWith("step-")).toList();
        return steps.isEmpty() ? "" : steps.stream().map(step -> step.id().replaceFirst("step-(\\d+).*", "step $1")).distinct()
            .collect(Collectors.joining(" and ", " (lab " + steps.get(0).deck().number() + ", ", ")"));
    }
}
