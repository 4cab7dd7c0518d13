package brokerfromscratch.book;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Converts links between sources into links between pages. A link to a chapter that is not written yet leads to its sentence in
 * the outline, a link to a folder to its README or to a list of its files, and a link to any other file of the repository to a
 * page with its code, where the anchor names a method. A link without a target is reported as a problem.
 */
final class Links {
    private static final Pattern HREF = Pattern.compile("(<a\\b[^<>]*?)\\shref=\"([^\"]*)\"");
    private static final Pattern IMAGE = Pattern.compile("(<img\\b[^<>]*?)\\ssrc=\"([^\"]*)\"");
    /** These pages have no source: {@link Site} adds them last. */
    private static final Set<Path> ADDED =
        Set.of(Path.of("book", "slides", "index.html"), Path.of("book", "javadoc", "index.html"));

    private final Sources sources;
    private final LinkedFiles files;
    private final Problems problems;
    private final Map<Path, Page> pages = new LinkedHashMap<>();
    private final Map<Path, Set<String>> anchors = new LinkedHashMap<>();

    Links(Sources sources, Iterable<Page> pages, LinkedFiles files, Problems problems) {
        this.sources = sources;
        this.files = files;
        this.problems = problems;
        for (var page : pages) {
            this.pages.put(page.source(), page);
            this.anchors.put(page.source(), page.anchors());
        }
    }

    /** Returns the page with links for the site. */
    Page resolved(Page page) {
        var html = IMAGE.matcher(page.html()).replaceAll(image -> with(image, "src", picture(page, image.group(2))));
        return page.withHtml(HREF.matcher(html).replaceAll(link -> with(link, "href", resolved(page, link.group(2)))));
    }

    /** Without an address, a link is plain text. */
    private static String with(MatchResult tag, String attribute, String address) {
        return Matcher.quoteReplacement(tag.group(1) + (address.isEmpty() ? "" : " " + attribute + "=\"" + address + "\""));
    }

    private String picture(Page page, String src) {
        if (!Manuals.isMarkdown(page.source())) {
            problem(page, src, src.substring(src.lastIndexOf('/') + 1),
                "this picture stays outside of the page; make it an SVG and add opts=inline");
            return src;
        }
        if (src.contains(":") || !exists(page.source().resolveSibling(src).normalize())) {
            problem(page, src, src, "the picture '" + src + "' is not in the repository");
            return src;
        }
        return page.toRoot() + files.picture(page.source().resolveSibling(src).normalize());
    }

    private String resolved(Page page, String href) {
        if (href.matches("(https?|mailto):.*")) {
            return href;
        }
        var path = href.replaceFirst("#.*", "");
        var file = path.isEmpty() ? page.source() : page.source().resolveSibling(path).normalize();
        if (LinkedFiles.isOfTheLearner(file)) {
            return "";
        }
        if (Manuals.isMarkdown(page.source()) && !exists(file)) {          // a manual's link must work in the repository, too
            return nowhere(page, href);
        }
        if (file.equals(Path.of("slides")) && page.source().startsWith("book")) {      // a code host has only their sources
            return page.toRoot() + "slides/index.html";
        }
        if (ADDED.contains(file)) {
            return page.toRoot() + Sources.target(file);
        }
        var named = Path.of(Sources.slashes(file).replaceFirst("\\.html$", ".adoc"));
        var source = Stream.of(named, file.resolve("README.md"), file.resolve("README.adoc"))
            .map(sources::pageFor).filter(pages::containsKey).findFirst();
        if (source.isPresent()) {
            return toPage(page, href, source.get());
        }
        var unwritten = unwritten(named);
        return unwritten != null ? page.toRoot() + "outline.html#" + unwritten.anchor() : toFile(page, href, file);
    }

    private String toPage(Page page, String href, Path source) {
        var anchor = href.replaceFirst("[^#]*#?", "");
        if (!anchor.isEmpty() && !anchors.get(source).contains(anchor)) {
            problem(page, href, anchor, "there is no anchor '" + anchor + "' in " + Sources.slashes(source));
        }
        var own = source.equals(page.source()) && !anchor.isEmpty();
        return (own ? "" : page.toRoot() + pages.get(source).target()) + (anchor.isEmpty() ? "" : "#" + anchor);
    }

    /** Returns the chapter for a page that does not exist yet, or null if there is none. */
    private Course.Chapter unwritten(Path source) {
        return sources.course().chapters().stream()
            .filter(chapter -> Sources.chapterAndLab(chapter).anyMatch(source::equals))
            .findFirst().orElse(null);
    }

    private String toFile(Page page, String href, Path file) {
        if (!exists(file)) {
            return nowhere(page, href);
        }
        if (Manuals.isMarkdown(file)) {
            problem(page, href, href, Sources.slashes(file) + " is missing in " + Sources.slashes(Manuals.CONTENTS));
        }
        var isFolder = Files.isDirectory(sources.root().resolve(file));
        var address = page.toRoot() + (isFolder ? files.folder(file) : files.file(file));
        var method = href.replaceFirst("[^#]*#?", "");
        if (method.matches("(L\\d+(-L\\d+)?)?")) {                          // only a code host has an anchor for each line
            return address;
        }
        var anchor = isFolder ? Optional.<String>empty() : files.anchorOf(file, method);
        if (anchor.isEmpty()) {
            problem(page, href, "#" + method, "there is no method '" + method + "' in " + Sources.slashes(file));
        }
        return address + "#" + anchor.orElse(method);
    }

    private boolean exists(Path file) {
        return file.getRoot() == null && !file.startsWith("..") && Files.exists(sources.root().resolve(file));
    }

    private String nowhere(Page page, String href) {
        problem(page, href, href.replaceFirst("\\.html(#.*)?$", ""), "the link '" + href + "' leads nowhere");
        return href;
    }

    /** Markdown has the whole address in its source. Asciidoctor changes it, so there we look for the part that stays. */
    private void problem(Page page, String address, String part, String what) {
        var mentioned = Manuals.isMarkdown(page.source()) ? List.of("(" + address + ")", address) : List.of(part);
        problems.add(Sources.where(sources.root(), page.source(), mentioned), what);
    }
}
