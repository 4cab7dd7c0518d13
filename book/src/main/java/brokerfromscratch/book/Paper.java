package brokerfromscratch.book;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.HashMap;
import java.util.Map;

/**
 * Builds the PDFs: {@code Paper ROOT TARGET thin,large}. The pages of a volume are one document for Asciidoctor, so that links
 * can have page numbers. A character that is missing in all fonts is a problem, like a wrong link.
 */
final class Paper {
    private static final Map<String, Object> ATTRIBUTES = Map.ofEntries(
        Map.entry("doctype", "book"),
        Map.entry("title-page", ""),
        Map.entry("toc", ""),
        Map.entry("toclevels", "1"),
        Map.entry("chapter-signifier", ""),
        Map.entry("idprefix", "@"),                       // each page sets its own value
        Map.entry("pdf-theme", "paper"),
        Map.entry("pdf-fontsdir", "GEM_FONTS_DIR"),
        Map.entry("rouge-style", "bw"));

    private final Path root;
    private final Path target;
    private final Problems problems = new Problems();

    private Paper(Path root, Path target) {
        this.root = root;
        this.target = target;
    }

    public static void main(String[] arguments) throws IOException {
        var paper = new Paper(Path.of(arguments[0]).toRealPath(), Path.of(arguments[1]));
        for (var name : arguments[2].split(",")) {
            paper.make(switch (name) {
                case "thin" -> Volume.THIN;
                case "large" -> Volume.LARGE;
                default -> throw new IllegalArgumentException("the volumes are thin and large, but not " + name);
            });
        }
    }

    private void make(Volume volume) throws IOException {
        var work = target.resolve("paper");
        Trees.delete(work);
        var pictures = Files.createDirectories(work.resolve("pictures"));
        var sources = Sources.of(root);
        Pictures.copy(sources, pictures);
        var manuscript = new Manuscript(sources, volume).writeTo(work, volume == Volume.THIN ? "" : "[index]\n== Index\n");

        var colours = PaperPictures.of(pictures.resolve("picture.css"), "Noto Sans", "M+ 1mn");
        var draft = work.resolve("draft.pdf");
        try (var press = new PageRenderer(root, pictures, problems)) {
            press.book("pdf", manuscript, attributes(), draft, () -> colours.prepare(pictures));
        }
        problems.exitIfAny();
        Files.move(draft, target.resolve(volume.fileName() + ".pdf"), StandardCopyOption.REPLACE_EXISTING);
    }

    private Map<String, Object> attributes() {
        var attributes = new HashMap<>(ATTRIBUTES);
        attributes.put("pdf-themesdir", Sources.slashes(root.resolve("book/theme")));
        return attributes;
    }
}
