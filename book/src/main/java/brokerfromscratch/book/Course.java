package brokerfromscratch.book;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** The parts and chapters of the course, in order. Read from {@code outline.adoc}. */
record Course(List<Part> parts) {
    private static final Pattern PART_ANCHOR = Pattern.compile("\\[\\[([ivx]+)-[a-z-]+]]");
    private static final Pattern CHAPTER =
        Pattern.compile("\\[\\[chapter-(\\d\\d)]](?:xref:chapters/)?(\\d\\d)[ -]([a-z0-9-]+)(?:\\.adoc\\[.+?])?:: (.+)");

    /** @param key the beginning of its anchor, such as {@code iv}. It names the part's pages and its map, and no page shows it */
    record Part(String key, String title, List<Chapter> chapters) {
        /** Returns whether this is the first volume's one part. */
        boolean buildsTheSmallBroker() {
            return key().equals("viii");
        }

        /** Returns whether the book's ending follows this part. The last part stands on its own. */
        boolean leadsToTheEnding() {
            return key().equals("vii");
        }

        Path opening() {
            return Path.of("book", "parts", key() + "-opening.adoc");
        }

        Path questions() {
            return Path.of("book", "parts", key() + "-questions.adoc");
        }
    }

    /** @param sentence what the reader builds and sees there */
    record Chapter(String number, String name, String sentence) {
        /** The name of the layer's folder, of the lab's, and of the chapter's file. */
        String folder() {
            return number + "-" + name;
        }

        /** The anchor of its sentence in the outline. */
        String anchor() {
            return "chapter-" + number;
        }
    }

    static Course read(Path outline) throws IOException {
        var parts = new ArrayList<Part>();
        var key = "";
        for (var line : Files.readAllLines(outline)) {
            var anchor = PART_ANCHOR.matcher(line);
            var chapter = CHAPTER.matcher(line);
            if (anchor.matches()) {
                key = anchor.group(1);
            } else if (line.startsWith("=== ")) {
                parts.add(new Part(key, line.substring("=== ".length()), new ArrayList<>()));
            } else if (chapter.matches()) {
                parts.get(parts.size() - 1).chapters.add(new Chapter(chapter.group(2), chapter.group(3), chapter.group(4)));
            }
        }
        return new Course(List.copyOf(parts));
    }

    List<Chapter> chapters() {
        return parts.stream().flatMap(part -> part.chapters.stream()).toList();
    }

    Optional<Chapter> chapter(String folder) {
        return chapters().stream().filter(chapter -> chapter.folder().equals(folder)).findFirst();
    }
}
