package brokerfromscratch.book;

import java.nio.file.Path;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The pages that go into one file. The EPUB has all, and on paper the small broker is a book of its own.
 *
 * <p>That thin volume includes the guided ways. It has its own preface, only the glossary terms that it uses, and no index.
 * Chapters 12, 23, 19 and 26 are in both volumes, and so is {@code production-cluster.adoc}, which follows chapter 26 on every
 * route. The EPUB has them in volume 1. Where the volumes differ, the site shows a previous and a next page for each.
 *
 * <p>A link into the other volume becomes its text, followed by a place such as "(vol. 2, chapter 20)", or only by a small
 * "vol. 2" if the text already names that place. The finished small broker and the references for instructors and tools are in
 * neither volume, so a link to one of them gets the page's title. A link to a file gets its name and folder.
 */
enum Volume {
    ALL("broker-from-scratch", "Build a broker that Kafka's own clients can use", ""),
    THIN("small-broker", "Volume 1. Build a broker", "vol.{nbsp}2"),
    LARGE("broker-from-scratch", "Volume 2. How Kafka does it", "vol.{nbsp}1");

    /** Only the thin volume has this page; the site doesn't. */
    static final Path THIN_PREFACE = Path.of("book", "parts", "viii-preface.adoc");

    private static final Path PROTOCOL = Path.of("book", "protocol.adoc");
    /** The pages that both volumes print, so that a reader can begin with the small broker. */
    private static final Set<Path> IN_BOTH = inTheBook("before-you-start/1-kafka-as-its-user.adoc",
        "before-you-start/2-bytes-in-java.adoc", "glossary.adoc");
    /** The references for instructors and tools, which are used at a computer, and the program that repeats volume 1. */
    private static final Set<Path> IN_NEITHER = inTheBook("teaching.adoc", "mistakes-and-questions.adoc",
        "grading.adoc", "jshell.adoc", "playground.adoc", "small-broker.adoc");

    private final String fileName;
    private final String subtitle;
    private final String markOfTheOther;

    Volume(String fileName, String subtitle, String markOfTheOther) {
        this.fileName = fileName;
        this.subtitle = subtitle;
        this.markOfTheOther = markOfTheOther;
    }

    /** Returns the name without its extension. */
    String fileName() {
        return fileName;
    }

    String subtitle() {
        return subtitle;
    }

    String title() {
        return "Broker from Scratch: " + subtitle;
    }

    /** Returns the other volume's short name, as AsciiDoc. */
    String markOfTheOther() {
        return markOfTheOther;
    }

    boolean has(Path page, Course course) {
        if (page.equals(THIN_PREFACE)) {
            return this == THIN;
        }
        if (this == ALL || IN_BOTH.contains(page) || Sources.isInBothVolumes(page)) {
            return true;
        }
        var isOfTheSmallBroker = page.equals(PROTOCOL)
            || course.parts().stream().filter(Course.Part::buildsTheSmallBroker).flatMap(Sources::pagesOf).anyMatch(page::equals);
        return isOnPaper(page) && this == (isOfTheSmallBroker ? THIN : LARGE);
    }

    static boolean isOnPaper(Path page) {
        return !IN_NEITHER.contains(page);
    }

    private static Set<Path> inTheBook(String... pages) {
        return Stream.of(pages).map(Path.of("book")::resolve).collect(Collectors.toSet());
    }
}
