package brokerfromscratch.book;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;

/** Provides the pictures for a build: those in {@code book/pictures}, and a map of the broker for each part of the course. */
final class Pictures {
    private static final Pattern BOX = Pattern.compile("class=\"(box|ghost)\" data-parts=\"([a-z ]+)\"");

    private Pictures() {}

    static void copy(Sources sources, Path folder) throws IOException {
        Trees.copy(sources.root().resolve("book/pictures"), folder);
        var map = Files.readString(folder.resolve("map.svg"));
        for (var part : sources.course().parts()) {
            Files.writeString(folder.resolve("map-" + part.key() + ".svg"), marked(map, part.key()));
        }
    }

    /** Returns the map, with the boxes marked that name this part in their {@code data-parts}. */
    static String marked(String map, String part) {
        return BOX.matcher(map).replaceAll(box ->
            "class=\"%s\"".formatted(List.of(box.group(2).split(" ")).contains(part) ? "marked" : box.group(1)));
    }
}
