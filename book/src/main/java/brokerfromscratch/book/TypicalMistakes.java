package brokerfromscratch.book;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.asciidoctor.ast.StructuralNode;
import org.asciidoctor.extension.BlockMacroProcessor;
import org.yaml.snakeyaml.Yaml;

/** The macro {@code typical-mistakes::[]}: lists the wrong answers in {@code solutions/NN-name/answers}, by lab and step. */
final class TypicalMistakes extends BlockMacroProcessor {
    private final Path root;

    TypicalMistakes(Path root) {
        super("typical-mistakes");
        this.root = root;
    }

    @Override
    public StructuralNode process(StructuralNode parent, String target, Map<String, Object> attributes) {
        try {
            for (var solution : filesIn(root.resolve("solutions"))) {
                var lab = root.resolve("labs").resolve(solution.getFileName()).resolve("lab.yaml");
                if (Files.exists(lab)) {
                    parseContent(parent, ofLab(read(lab), mistakesIn(solution.resolve("answers"))));
                }
            }
            return null;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static List<Map<?, ?>> mistakesIn(Path answers) throws IOException {
        var mistakes = new ArrayList<Map<?, ?>>();
        for (var file : filesIn(answers.resolve("mistakes"))) {
            if (file.toString().endsWith(".yaml")) {
                mistakes.add(read(file));
            }
        }
        return mistakes;
    }

    private static List<String> ofLab(Map<?, ?> lab, List<Map<?, ?>> mistakes) {
        var lines = new ArrayList<>(List.of(".Lab " + lab.get("lab") + ": " + text(lab.get("title")), "[%collapsible]", "===="));
        for (var step : ((List<?>) lab.get("steps")).stream().map(each -> (Map<?, ?>) each).toList()) {
            var rows = mistakes.stream().filter(mistake -> mistake.get("step").equals(step.get("number")))
                .map(TypicalMistakes::row).toList();
            if (!rows.isEmpty()) {
                lines.addAll(List.of(".Step " + step.get("number") + ": " + text(step.get("title")), "[cols=\"5,4,3\"]", "|===",
                    "|The mistake |Its message contains |The invariant", ""));
                lines.addAll(rows);
                lines.addAll(List.of("|===", ""));
            }
        }
        lines.add("====");
        return lines;
    }

    /** The first sentence of an invariant is its name. */
    private static String row(Map<?, ?> mistake) {
        var invariant = Objects.toString(mistake.get("breaks"), "").split("\\.\\s")[0];
        return Stream.of(mistake.get("seen"), mistake.get("message"), invariant)
            .map(cell -> "|" + text(cell).replace("|", "\\|")).collect(Collectors.joining(" "));
    }

    /** Nothing in it is markup, except for code between backticks. */
    private static String text(Object value) {
        var parts = Objects.toString(value, "").strip().replaceAll("\\s+", " ").replace("]", "\\]").split("`");
        return IntStream.range(0, parts.length).mapToObj(i -> (i % 2 == 0 ? "pass:c[%s]" : "``pass:c[%s]``").formatted(parts[i]))
            .collect(Collectors.joining());
    }

    private static Map<?, ?> read(Path yaml) throws IOException {
        return new Yaml().load(Files.readString(yaml));
    }

    private static List<Path> filesIn(Path folder) throws IOException {
        try (var files = Files.isDirectory(folder) ? Files.list(folder) : Stream.<Path>empty()) {
            return files.sorted().toList();
        }
    }
}
