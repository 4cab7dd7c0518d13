package brokerfromscratch.book;

import brokerfromscratch.lab.marks.StandIns;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.asciidoctor.Asciidoctor;
import org.asciidoctor.Attributes;
import org.asciidoctor.Options;
import org.asciidoctor.SafeMode;
import org.asciidoctor.ast.Document;

/**
 * Copies the code that a listing includes into its stand-in. Asciidoctor resolves the include, as it does for the site.
 *
 * @param readsEditableFiles if false, a listing from a file that readers may edit keeps the stand-in that it has
 */
record HostedListings(Path root, Asciidoctor asciidoctor, boolean readsEditableFiles) {
    private static final Pattern INCLUDE = Pattern.compile("(?m)^include::([^\\[]+)\\[");
    private static final Pattern ATTRIBUTE = Pattern.compile("\\{([\\w-]+)}");
    /** Everything in the labs except our tools and checks, and the workshops, which instructors adapt. */
    private static final Pattern EDITABLE = Pattern.compile("labs/(?!tools/|\\d[^/]*/src/test/).*|slides/workshops/.*");

    /**
     * Returns nothing if the block includes no file.
     *
     * @param head the block's lines above its fence
     * @param text the whole page
     */
    Optional<String> standIn(String head, String block, Path page, String text) {
        var include = INCLUDE.matcher(block);
        if (!include.find()) {
            return Optional.empty();
        }
        var document = load(text.substring(0, text.indexOf("\n\n")) + "\n\n" + block, page);
        var target = ATTRIBUTE.matcher(include.group(1))
            .replaceAll(name -> Matcher.quoteReplacement(String.valueOf(document.getAttribute(name.group(1)))));
        var file = root.relativize(root.resolve(page).resolveSibling(target).normalize());
        var isKept = !readsEditableFiles && EDITABLE.matcher(Sources.slashes(file)).matches();
        return StandIns.find(block, text).filter(old -> isKept)
            .or(() -> Optional.of(titled(head, file, page) + "----\n" + codeIn(document) + "\n----\n"));
    }

    private Document load(String source, Path page) {
        return asciidoctor.load(source, Options.builder().safe(SafeMode.UNSAFE).baseDir(root.resolve(page).getParent().toFile())
            .attributes(Attributes.builder().attribute("root", Sources.slashes(root)).build()).build());
    }

    private static String titled(String head, Path file, Path page) {
        return head.lines().anyMatch(line -> line.startsWith(".")) ? head
            : ".link:%s[%s]\n%s".formatted(Sources.linkTo(file, page), FileNames.title(file), head);
    }

    private static String codeIn(Document document) {
        var listing = (org.asciidoctor.ast.Block) document.findBy(Map.of("context", ":listing")).get(0);
        return listing.getLines().stream().filter(WithoutLessonMarks.MARK.asMatchPredicate().negate())
            .collect(Collectors.joining("\n"));
    }
}
