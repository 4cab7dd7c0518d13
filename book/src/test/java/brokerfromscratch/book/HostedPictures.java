package brokerfromscratch.book;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.CRC32;

/**
 * Collects the pictures as a code host needs them. It shows them with {@code <img>}, which loads no style sheet, so each one
 * carries the rules that it uses, a size, and a white background that keeps it readable on a dark page.
 */
final class HostedPictures implements AutoCloseable {
    /** Holds the diagrams and the stills, which only stand-ins show. */
    static final Path GENERATED = Pictures.FOLDER.resolve("generated");

    private static final Pattern START_TAG = Pattern.compile("(<svg\\b[^>]*viewBox=.\\S+ \\S+ (\\d+)[^>]*)>");
    /** Makes a picture's labels about as large as the text around it. */
    private static final double SCALE = 1.2;

    private final Path root;
    private final PaperPictures colours;
    private final Map<Path, String> files = new TreeMap<>();
    private final Problems problems = new Problems();
    private PageRenderer renderer;                  // null until a diagram has to be drawn

    HostedPictures(Sources sources) throws IOException {
        root = sources.root();
        colours = PaperPictures.of(root.resolve(Pictures.FOLDER).resolve("picture.css"), "system-ui, sans-serif",
            "ui-monospace, monospace");
        Pictures.all(sources).forEach((name, svg) -> files.put(Pictures.FOLDER.resolve(name), styled(svg, colours.rules())));
    }

    /** Returns the text that each file should have, by its path in the repository. */
    Map<Path, String> files() {
        return files;
    }

    /** Adds a step of a recording, and returns its name for {@code image::}. */
    String still(String name, String svg) {
        return add(name, styled(svg, colours.rules() + colours.withValues(Recordings.lightRules())) + "\n");
    }

    /**
     * Adds a diagram, and returns its name for {@code image::}. Its layout depends on the machine's fonts, so we draw it
     * again only when the source has changed.
     */
    String diagram(String name, String source) throws IOException {
        var checksum = new CRC32();
        checksum.update((read(Path.of("book/theme/sequence.puml")) + source).getBytes(StandardCharsets.UTF_8));
        var mark = "<!-- Generated from a diagram whose source has the checksum %08x -->\n".formatted(checksum.getValue());
        var file = GENERATED.resolve(name + ".svg");
        if (Files.exists(root.resolve(file)) && read(file).endsWith(mark)) {
            return add(name, read(file));
        }
        var drawn = Diagrams.inTheColoursOfThePage(draw(name, source)).replaceFirst(" style=\"max-width:\\w+\"", "");
        var halo = ".picture .message text { stroke: #fff; stroke-width: 4px; paint-order: stroke; }";
        return add(name, styled(colours.withValues(drawn), colours.rules() + halo).strip() + "\n" + mark);
    }

    private String draw(String name, String source) throws IOException {
        var work = Files.createDirectories(root.resolve("book/target/hosted-diagrams"));
        if (renderer == null) {
            renderer = PageRenderer.forPages(root, work, problems);
        }
        var block = "[plantuml,target=%s,format=svg]\n....\n%s\n....\n".formatted(name, source.strip());
        renderer.page(Files.writeString(work.resolve(name + ".adoc"), block));
        if (!problems.all().isEmpty()) {
            throw new IllegalArgumentException("the diagram " + name + " cannot be drawn: " + problems.all());
        }
        return read(work.resolve(name + ".svg"));
    }

    @Override
    public void close() {
        if (renderer != null) {
            renderer.close();
        }
    }

    private String add(String name, String svg) {
        files.put(GENERATED.resolve(name + ".svg"), svg);
        return GENERATED.getFileName() + "/" + name + ".svg";
    }

    private String read(Path file) throws IOException {
        return Files.readString(root.resolve(file)).replace("\r\n", "\n");
    }

    private static String styled(String svg, String rules) {
        var used = PaperPictures.usedBy(svg, "svg { background: #fff; }" + rules)
            .replaceAll("(display|(?<!-)width|max-width|height): [^;]+; ", "")          // the layout of the site
            .replaceAll("\\s+", " ").replaceAll("} ?(?=.)", "}\n    ");
        var style = "\n  <style>" + Pictures.GENERATED_STYLE + "\n    " + used + "\n  </style>";
        return START_TAG.matcher(svg).replaceFirst(tag -> "$1 width=\"" + Math.round(Integer.parseInt(tag.group(2)) * SCALE)
            + "\">" + Matcher.quoteReplacement(style));
    }
}
