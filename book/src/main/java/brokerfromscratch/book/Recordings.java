package brokerfromscratch.book;

import brokerfromscratch.book.scripts.Scripts;
import brokerfromscratch.recording.PlayerHtml;
import brokerfromscratch.recording.Recording;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import org.asciidoctor.ast.StructuralNode;
import org.asciidoctor.extension.BlockMacroProcessor;

/**
 * The macro {@code recording::NAME[]}: runs the script of this name, and puts the result into the page, as a player or as a table
 * of stills. {@code recording::NAME[rule=2]} shows only the second run.
 */
final class Recordings extends BlockMacroProcessor {
    private static final Map<String, Recording> PLAYED = new HashMap<>();

    private final Path pictures;
    private final BiConsumer<String, String> problems;

    /** @param problems gets the text by which the line can be found, and what is wrong */
    Recordings(Path pictures, BiConsumer<String, String> problems) {
        super("recording");
        this.pictures = pictures;
        this.problems = problems;
        System.setProperty("org.slf4j.simpleLogger.defaultLogLevel", "off");     // scripts provoke what a broker complains about
    }

    @Override
    public StructuralNode process(StructuralNode parent, String name, Map<String, Object> attributes) {
        try {
            var recording = recorded(name, attributes.get("rule"));
            if (List.of("html5", "revealjs").contains(parent.getDocument().getAttribute("backend"))) {
                return createBlock(parent, "pass", parent.getDocument().getAttribute("backend").equals("html5")
                    ? withId(PlayerHtml.of(recording), "recording-" + name) : PlayerHtml.of(recording));
            }
            parseContent(parent, stills(name, recording));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (RuntimeException e) {
            problems.accept("recording::" + name + "[", name + ": " + e.getMessage());
        }
        return null;
    }

    static void copyPlayerTo(Path folder) throws IOException {
        for (var file : PlayerHtml.FILES) {
            Files.writeString(folder.resolve(file), PlayerHtml.file(file));
        }
    }

    /** With an id, each step of a recording has an address. */
    static String withId(String figure, String id) {
        return figure.replace("<figure ", "<figure id=\"" + id + "\" ");
    }

    /** Returns nothing if the script fails, because its own page reports that. */
    Optional<String> title(String name) {
        try {
            return Optional.of(recorded(name, null).title());
        } catch (RuntimeException e) {
            return Optional.empty();
        }
    }

    static Recording recorded(String name, Object rule) {
        if (!Scripts.BY_NAME.containsKey(name)) {
            throw new IllegalArgumentException("Scripts.java has no script of this name");
        }
        var all = PLAYED.computeIfAbsent(name, script -> Scripts.BY_NAME.get(script).get());
        return rule == null ? all : new Recording(all.title(), all.runs().get(Integer.parseInt(rule.toString()) - 1));
    }

    /** Returns a table for each run, with two stills in a row. */
    List<String> stills(String name, Recording recording) throws IOException {
        var lines = new ArrayList<String>();
        for (var run : recording.runs()) {
            var stills = recording.stills(run);
            lines.addAll(List.of("." + recording.title() + (run.rule().isEmpty() ? "" : ". " + run.rule()),
                "[%breakable,cols=\"1a,1a\",frame=none,grid=rows]", "|==="));       // the option keeps the title with its table
            for (int step : stills) {
                var file = name + "-" + recording.runs().indexOf(run) + "-" + step + ".svg";
                var shown = run.steps().get(step);
                Files.writeString(pictures.resolve(file), withStyle(run.svg(step)));
                var alternative = String.join(". ", shown.scene().facts());
                lines.addAll(List.of("|image::%s[\"%s\",pdfwidth=100%%]".formatted(file, alternative), "",
                    "*Step " + (step + 1) + ".* " + shown.sentence(), ""));
            }
            lines.addAll(List.of(stills.size() % 2 == 0 ? "" : "|", "|===", ""));
        }
        return lines;
    }

    /** A picture on paper has its own style sheet, with the light colours. {@link PaperPictures} puts in the rest. */
    private static String withStyle(String svg) {
        return svg.replace("</svg>", "<style>" + lightRules() + "</style></svg>");
    }

    static String lightRules() {
        return PlayerHtml.file("scene.css").replaceAll("(?s)/\\*.*?\\*/", "").replaceAll("light-dark\\((#\\w+), #\\w+\\)", "$1");
    }
}
