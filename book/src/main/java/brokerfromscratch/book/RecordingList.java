package brokerfromscratch.book;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.asciidoctor.ast.StructuralNode;
import org.asciidoctor.extension.BlockMacroProcessor;

/** The macro {@code recordings::all[]}: a table of the recordings in all chapters, with links on the site. */
final class RecordingList extends BlockMacroProcessor {
    private static final Pattern MACRO = Pattern.compile("(?m)^recording::([\\w-]+)\\[");

    private final Path root;
    private final Recordings recordings;

    RecordingList(Path root, Recordings recordings) {
        super("recordings");
        this.root = root;
        this.recordings = recordings;
    }

    @Override
    public StructuralNode process(StructuralNode parent, String target, Map<String, Object> attributes) {
        var isSite = parent.getDocument().getAttribute("backend").equals("html5");
        var lines = new ArrayList<>(List.of("[cols=\"1,8\"]", "|===", "|Chapter |Recording", ""));
        try (var chapters = Files.list(root.resolve("book/chapters"))) {
            for (var chapter : chapters.filter(file -> file.toString().endsWith(".adoc")).sorted().toList()) {
                var file = chapter.getFileName().toString();
                MACRO.matcher(Files.readString(chapter)).results().map(found -> found.group(1))
                    .forEach(name -> recordings.title(name).ifPresent(title -> lines.add("|" + file.substring(0, 2) + " |"
                        + (isSite ? "xref:chapters/%s#recording-%s[%s]".formatted(file, name, title) : title))));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        lines.add("|===");
        parseContent(parent, lines);
        return null;
    }
}
