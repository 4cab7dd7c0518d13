package brokerfromscratch.book;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Collectors;
import org.asciidoctor.ast.Document;
import org.asciidoctor.ast.StructuralNode;

/**
 * Builds the PDFs: {@code Paper ROOT TARGET thin,large}. The pages of a volume are one document for Asciidoctor, so that links
 * can have page numbers. A character that is missing in all fonts is a problem, like a wrong link.
 */
final class Paper {
    private static final String FIRST_SHEET = "pdf-page-start";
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

    /** Sets a volume once. It prints the given page numbers, and returns the ones that result. */
    interface Pass {
        Map<String, Integer> run(Map<String, Integer> pages) throws IOException;
    }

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
        var draft = target.resolve("paper/draft.pdf");
        if (!runPasses(volume, pages -> set(volume, pages, draft), System.out)) {
            problems.add(volume.fileName(), "the page numbers of hints and answers have moved a section to another page");
            problems.exitIfAny();
        }
        Files.move(draft, target.resolve(volume.fileName() + ".pdf"), StandardCopyOption.REPLACE_EXISTING);
    }

    /**
     * Announces and runs each pass, and returns whether the printed page numbers are right. Asciidoctor can't print the page of
     * a link's target, so the thin volume is set twice: first to find its answers' pages.
     */
    static boolean runPasses(Volume volume, Pass pass, PrintStream progress) throws IOException {
        if (volume != Volume.THIN) {
            progress.println(Site.PROGRESS + "volume 2, pass 1 of 1");
            pass.run(Map.of());
            return true;
        }
        progress.println(Site.PROGRESS + "volume 1, pass 1 of 2");
        var pages = pass.run(Map.of());
        progress.println(Site.PROGRESS + "volume 1, pass 2 of 2");
        return pass.run(pages).equals(pages);
    }

    /** Writes the PDF, and returns the pages of its guided ways, hints and answers. */
    private Map<String, Integer> set(Volume volume, Map<String, Integer> pages, Path draft) throws IOException {
        var work = target.resolve("paper");
        Trees.delete(work);
        var pictures = Files.createDirectories(work.resolve("pictures"));
        var sources = Sources.of(root);
        Pictures.copy(sources, pictures);
        var manuscript = new Manuscript(sources, volume).writeTo(work, volume == Volume.THIN ? "" : "[index]\n== Index\n");
        if (volume == Volume.THIN) {
            try (var chapters = Files.list(work.resolve("book/chapters"))) {
                for (var chapter : chapters.toList()) {
                    Files.writeString(chapter, PaperAnswers.withPages(Files.readString(chapter), pages));
                }
            }
        }

        var colours = PaperPictures.of(pictures.resolve("picture.css"), "Noto Sans", "M+ 1mn");
        try (var press = PageRenderer.forPages(root, pictures, problems)) {
            var document = press.book("pdf", manuscript, attributes(), draft, () -> colours.prepare(pictures));
            problems.exitIfAny();
            return pagesOfAnswers(document);
        }
    }

    /** Returns the printed page numbers by anchor. They begin with 1 at the first section, after the table of contents. */
    static Map<String, Integer> pagesOfAnswers(Document document) {
        var sections = document.findBy(Map.of("context", ":section")).stream()
            .filter(section -> section.hasAttribute(FIRST_SHEET)).toList();
        return sections.stream()
            .filter(section -> String.valueOf(section.getId()).matches(".*-(hints|our-answers|guided-way-\\d+)"))
            .collect(Collectors.toMap(StructuralNode::getId, section -> sheetOf(section) - sheetOf(sections.get(0)) + 1));
    }

    private static int sheetOf(StructuralNode section) {
        return Integer.parseInt(section.getAttribute(FIRST_SHEET).toString());
    }

    private Map<String, Object> attributes() {
        var attributes = new HashMap<>(ATTRIBUTES);
        attributes.put("pdf-themesdir", Sources.slashes(root.resolve("book/theme")));
        return attributes;
    }
}
