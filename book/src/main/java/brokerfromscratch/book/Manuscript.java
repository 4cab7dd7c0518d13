package brokerfromscratch.book;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The pages of a volume as one document, for the PDF and the EPUB. It does not contain the README files of labs.
 *
 * <pre>
 *   Before you start        the preface, the front page, the playground, the outline, the pages before the start
 *   a part of the course    its opening page, its chapters, its questions
 *   the ending              after the part on production: a project of your own, and how to run it
 *   At the back             glossary, ... and the index
 * </pre>
 */
final class Manuscript {
    private final Sources sources;
    private final Volume volume;
    private final Set<Path> pages;

    Manuscript(Sources sources, Volume volume) throws IOException {
        this.sources = sources;
        this.volume = volume;
        this.pages = Stream.concat(sources.pages().stream(), Stream.of(Volume.THIN_PREFACE))
            .filter(page -> page.startsWith("book")).collect(Collectors.toSet());
    }

    /** Copies the adapted pages to {@code work}, and returns the file that includes all of them, and then {@code end}. */
    Path writeTo(Path work, String end) throws IOException {
        var glossary = Glossary.read(sources.root());
        for (var page : inThisVolume(List.copyOf(pages))) {
            var copy = work.resolve(page);
            Files.createDirectories(copy.getParent());
            var paper = new PaperPage(page, pages, volume, sources, glossary);
            var source = Sources.written(sources.root().resolve(page)) + new Signposts(sources.root()).after(page);
            Files.writeString(copy, paper.of(volume == Volume.THIN && page.equals(Glossary.PAGE)
                ? Glossary.onlyUsedIn(textsWithoutGlossary(), source) : source));
        }
        return Files.writeString(work.resolve("book.adoc"), wholeBook() + end);
    }

    private SortedMap<String, String> textsWithoutGlossary() throws IOException {
        var texts = new TreeMap<String, String>();
        for (var page : inThisVolume(pages.stream().filter(page -> !page.equals(Glossary.PAGE)).toList())) {
            texts.put(page.getFileName().toString(), Sources.written(sources.root().resolve(page)));
        }
        return texts;
    }

    String wholeBook() throws IOException {
        var front = Stream.of("preface.adoc", "index.adoc", "playground.adoc", "outline.adoc").map(Path.of("book")::resolve);
        var whole = new StringBuilder("= " + volume.title() + "\n\n");
        whole.append(included(List.of(Volume.THIN_PREFACE)));
        whole.append(part("front", "Before you start",
            included(Stream.concat(front, sources.beforeYouStart().stream()).toList())));
        for (var part : sources.course().parts()) {
            whole.append(part(part.key(), titleInVolume(part, part.title()), contentOf(part)));
            if (part.leadsToTheEnding()) {
                whole.append(part("ending", titleInVolume(part, Sources.ENDING), included(sources.ending())));
            }
        }
        whole.append(part("back", "At the back", included(sources.appendices())));
        return whole.toString();
    }

    /** Volume 1 has the chapters that it shares after the exam. In the same file, their own parts only point there. */
    private String contentOf(Course.Part part) {
        if (part.buildsTheSmallBroker()) {
            return volume == Volume.LARGE ? "" : included(Sources.withSharedChapters(part).toList());
        }
        return volume == Volume.THIN ? "" : Sources.pagesOf(part)
            .map(page -> volume == Volume.ALL && Sources.isInBothVolumes(page) ? pointerTo(page) : included(List.of(page)))
            .collect(Collectors.joining());
    }

    private String pointerTo(Path chapter) {
        return "[#to-%1$s]\n== %2$s\n\nThis chapter belongs to both volumes. You'll find it <<%1$s,in volume 1>>.\n\n"
            .formatted(PaperPage.anchor(chapter), sources.titleOf(chapter));
    }

    /** A book has no level above its parts, so where both volumes are in one file, each part names its volume. */
    private String titleInVolume(Course.Part part, String title) {
        var ofPart = part.buildsTheSmallBroker() ? Volume.THIN : Volume.LARGE;
        return volume == Volume.ALL ? ofPart.subtitle() + ": " + title : title;
    }

    private List<Path> inThisVolume(List<Path> candidates) {
        return candidates.stream().filter(page -> pages.contains(page) && volume.has(page, sources.course())).toList();
    }

    private static String part(String key, String title, String included) {
        return included.isEmpty() ? "" : "[#part-%s]\n= %s\n\n".formatted(key, title) + included;
    }

    private String included(List<Path> candidates) {
        return inThisVolume(candidates).stream()
            .map(page -> "[#%s]\ninclude::%s[leveloffset=1]\n\n".formatted(PaperPage.anchor(page), Sources.slashes(page)))
            .collect(Collectors.joining());
    }
}
