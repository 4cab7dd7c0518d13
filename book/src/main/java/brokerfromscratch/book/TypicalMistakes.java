package brokerfromscratch.book;

import brokerfromscratch.lab.pieces.Pieces;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.asciidoctor.ast.StructuralNode;
import org.asciidoctor.extension.BlockMacroProcessor;
import org.yaml.snakeyaml.Yaml;

/**
 * The macro {@code typical-mistakes::small[]}, or {@code large}: lists the wrong answers of one broker's labs, by task and step.
 */
final class TypicalMistakes extends BlockMacroProcessor {
    private final Path root;

    TypicalMistakes(Path root) {
        super("typical-mistakes");
        this.root = root;
    }

    @Override
    public StructuralNode process(StructuralNode parent, String target, Map<String, Object> attributes) {
        try {
            parseContent(parent, lines(root, target.equals("small")));
            return null;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static List<String> lines(Path root, boolean isSmall) throws IOException {
        var pieces = isSmall ? Pieces.read(root.resolve(SmallBrokerMacro.MODULE)) : new Pieces(Map.of(), List.of());
        var labs = Sources.of(root).course().parts().stream().filter(part -> part.buildsTheSmallBroker() == isSmall)
            .flatMap(part -> part.chapters().stream()).map(Course.Chapter::folder).sorted()
            .filter(lab -> Files.exists(LabSteps.yaml(root, lab))).toList();
        var lines = new ArrayList<String>();
        for (var lab : labs) {
            lines.addAll(ofLab(root, lab, pieces));
        }
        return lines;
    }

    private static List<String> ofLab(Path root, String folder, Pieces pieces) throws IOException {
        Map<?, ?> lab = new Yaml().load(Files.readString(LabSteps.yaml(root, folder)));
        var mistakes = WrongAnswer.allOf(root, folder);
        var lines = new ArrayList<>(List.of(".Lab " + lab.get("lab") + ": " + text(lab.get("title")), "[%collapsible]", "===="));
        var tasks = pieces.tasks().stream().filter(task -> folder.startsWith(task.lab() + "-")).toList();
        for (var task : tasks) {
            lines.addAll(table("Step " + task.step() + ", the task `" + task.task().method() + "`",
                mistakes.stream().filter(mistake -> mistake.text("task").equals(task.name())).toList()));
        }
        for (var step : LabSteps.of(root, folder)) {
            var pace = tasks.isEmpty() ? "" : ", for those who write all the code";
            lines.addAll(table("Step " + step.get("number") + pace + ": " + text(step.get("title")),
                mistakes.stream().filter(mistake -> mistake.text("step").equals(step.get("number").toString())).toList()));
        }
        lines.addAll(List.of("====", ""));
        return lines;
    }

    /** The first sentence of an invariant is its name. The small broker's chapters list no invariants. */
    private static List<String> table(String title, List<WrongAnswer> mistakes) {
        var columns = mistakes.stream().allMatch(mistake -> mistake.text("breaks").isEmpty()) ? 2 : 3;
        var lines = new ArrayList<>(List.of("." + title, columns == 2 ? "[cols=\"5,4\"]" : "[cols=\"5,4,3\"]", "|===",
            "|The mistake |Its message contains" + (columns == 2 ? "" : " |The invariant"), ""));
        for (var mistake : mistakes) {
            lines.add(Stream.of(mistake.text("seen"), mistake.text("message"), mistake.text("breaks").split("\\.\\s")[0])
                .limit(columns).map(cell -> "|" + text(cell).replace("|", "\\|")).collect(Collectors.joining(" ")));
        }
        lines.addAll(List.of("|===", ""));
        return mistakes.isEmpty() ? List.of() : lines;
    }

    /** Nothing in it is markup, except for code between backticks. */
    private static String text(Object value) {
        var parts = value.toString().strip().replaceAll("\\s+", " ").replace("]", "\\]").split("`");
        return IntStream.range(0, parts.length).mapToObj(i -> (i % 2 == 0 ? "pass:c[%s]" : "``pass:c[%s]``").formatted(parts[i]))
            .collect(Collectors.joining());
    }
}
