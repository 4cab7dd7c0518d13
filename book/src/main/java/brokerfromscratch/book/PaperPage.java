package brokerfromscratch.book;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Adapts the source of a page, so that all pages can be in one document. Two pages may have the same anchor, so each anchor gets
 * the name of its page as a prefix. A link that leaves the volume becomes its text, and says where to look.
 *
 * @param page     relative to the repository
 * @param pages    those of the book, in all volumes
 * @param glossary a link to one of its terms creates an index entry
 */
record PaperPage(Path page, Set<Path> pages, Volume volume, Sources sources, Glossary glossary) {
    private static final Pattern FENCE = Pattern.compile("-{4,}|\\.{4,}");
    private static final Pattern ANCHOR =
        Pattern.compile("\\[\\[([a-z][^]]*)]]|(?<=^\\[|^\\[\\.[a-z-]{1,30})#([a-zA-Z][a-zA-Z0-9-]*)");
    private static final Pattern WITHIN = Pattern.compile("<<([a-zA-Z][a-zA-Z0-9-]*)(,[^>]*)?>>");
    private static final Pattern LINK = Pattern.compile("(xref|link):([^\\[\\s]+)\\[([^]]*)]");
    private static final Pattern CHAPTER_TITLE = Pattern.compile("(\\d\\d) .*");
    private static final Pattern PIECE = Pattern.compile("(?m)^((?:piece|answer)::[\\w-]+)\\[]");

    static final Map<String, String> LABELS = Map.of("[.in-kafka]", "In Kafka", "[.then-and-now]", "Then and now",
        "[.predict]", "Predict", "[.opinion]", "Opinion", "[.your-turn]", "Your turn", "[.challenge-task]", "Challenge");

    static String anchor(Path page) {
        return "p-" + page.getFileName().toString().replaceFirst("\\.adoc$", "");
    }

    String of(String source) {
        var lines = withLabsOfPieces(PaperAnswers.movedToTheEnd(source)).lines().toList();
        var text = new StringBuilder();
        String fence = null;
        for (int i = 0; i < lines.size(); i++) {
            var line = lines.get(i);
            var isFence = FENCE.matcher(line).matches();
            if (fence == null) {
                text.append(isFence ? line : adapted(labelled(line, line(lines, i - 1), line(lines, i + 1))));
                fence = isFence ? line : null;
            } else {
                text.append(line);
                fence = line.equals(fence) ? null : fence;
            }
            text.append(line.startsWith("= ") ? "\n:idprefix: " + anchor(page) + "-\n" : "\n");
        }
        return text.toString();
    }

    /** Adds the lab's number to each piece's macro, because all chapters are joined into one document. */
    private String withLabsOfPieces(String source) {
        return PIECE.matcher(source).replaceAll("$1[lab=" + page.getFileName().toString().substring(0, 2) + "]");
    }

    private static String line(List<String> lines, int at) {
        return at < 0 || at >= lines.size() ? "" : lines.get(at);
    }

    /** Adds a title to boxes, which the style sheet does in the site. */
    private static String labelled(String line, String before, String after) {
        if (LABELS.containsKey(line) && after.equals("****")) {
            return line.replace("]", ",title=" + LABELS.get(line) + "]");
        }
        var label = LABELS.get(before.replaceFirst("#[\\w-]+", ""));
        return label != null && line.startsWith(".") ? "." + label + ": " + line.substring(1) : line;
    }

    private String adapted(String line) {
        var anchored = ANCHOR.matcher(line).replaceAll(found -> Matcher.quoteReplacement(found.group(1) != null
            ? "[[" + inPage(page, found.group(1)) + "]]" : "#" + inPage(page, found.group(2))));
        var within = WITHIN.matcher(anchored).replaceAll(found -> Matcher.quoteReplacement("<<" + inPage(page, found.group(1))
            + (found.group(2) == null ? "" : found.group(2)) + ">>"));
        return LINK.matcher(within).replaceAll(found -> Matcher.quoteReplacement(link(found)));
    }

    private String link(MatchResult found) {
        if (found.group(2).contains("://")) {
            return found.group();
        }
        var hash = found.group(2).indexOf('#');
        var path = hash < 0 ? found.group(2) : found.group(2).substring(0, hash);
        var anchor = hash < 0 ? "" : found.group(2).substring(hash + 1);
        var file = path.isEmpty() ? page : sources.pageFor(page.resolveSibling(path).normalize());
        if (pages.contains(file) && !volume.has(file, sources.course())) {
            return found.group(3) + (Volume.isOnPaper(file) ? inTheOtherVolume(found.group(3), file) : onTheSite(found.group(3), file));
        }
        var indexed = file.equals(Glossary.PAGE) ? glossary.indexEntry(anchor) : "";
        return pages.contains(file) ? "xref:" + inPage(file, anchor) + "[" + found.group(3) + "]" + indexed
            : unwritten(file).map(anchored -> "xref:" + anchored + "[" + found.group(3) + "]")
                .orElseGet(() -> withItsPlace(found.group(3), file));
    }

    /** Names the other volume and its chapter or page, as far as the text doesn't. */
    private String inTheOtherVolume(String text, Path file) {
        var title = sources.titleOf(file);
        var chapter = CHAPTER_TITLE.matcher(title);
        var place = chapter.matches() ? "chapter{nbsp}" + chapter.group(1) : "_" + title + "_";
        var words = text.replace("{nbsp}", " ").toLowerCase(Locale.ROOT);
        var namesPlace = chapter.matches() ? words.matches("(.*\\b(chapter|lab)s? )?" + chapter.group(1) + "\\b.*")
            : words.contains(title.toLowerCase(Locale.ROOT));
        if (words.matches(".*\\bvolume \\d.*")) {
            return namesPlace || opensVolume1(file) ? "" : " (" + place + ")";
        }
        return namesPlace ? "^" + volume.markOfTheOther() + "^" : " (" + volume.markOfTheOther() + ", " + place + ")";
    }

    private boolean opensVolume1(Path file) {
        return sources.course().parts().stream().filter(Course.Part::buildsTheSmallBroker).map(Course.Part::opening)
            .anyMatch(file::equals);
    }

    private String onTheSite(String text, Path file) {
        var title = sources.titleOf(file);
        return text.equals(title) ? " (on the site)" : " (on the site: _" + title + "_)";
    }

    /** Adds the name and the folder of a file of the repository, as far as the text lacks them. */
    private String withItsPlace(String text, Path file) {
        if (!Files.isRegularFile(sources.root().resolve(file)) || text.contains("/")) {
            return text;
        }
        var isItsName = file.getFileName().toString().matches(Pattern.quote(text.replace("`", "")) + "(\\.\\w+)?");
        return isItsName ? FileNames.title(file) : text + " (" + FileNames.title(file) + ")";
    }

    /** Returns the anchor in the outline for a chapter that is not written yet. */
    private Optional<String> unwritten(Path file) {
        return sources.course().chapters().stream()
            .filter(chapter -> Sources.chapterAndLab(chapter).limit(1).anyMatch(file::equals))
            .map(chapter -> inPage(Path.of("book", "outline.adoc"), chapter.anchor())).findFirst();
    }

    /** A listing on paper has no anchors, so a link to a method of the finished program leads to its file. */
    private static String inPage(Path page, String anchor) {
        var onPaper = page.equals(ProgramFiles.PAGE) ? anchor.replaceFirst("^([A-Z]\\w*)-.*", "$1") : anchor;
        return anchor(page) + (onPaper.isEmpty() ? "" : "-" + onPaper);
    }
}
