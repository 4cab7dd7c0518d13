package brokerfromscratch.book;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Provides the pictures for a build: those in {@code book/pictures}, a map for each part, and the small broker's classes. */
final class Pictures {
    private static final Pattern BOX = Pattern.compile("class=\"(box|ghost)\" data-parts=\"([a-z ]+)\"");
    private static final Pattern CLASS_BOX = Pattern.compile("class=\"box\" data-labs=\"([\\d ]+)\"([^>]*>)(<text.*</text>)");

    private Pictures() {}

    static void copy(Sources sources, Path folder) throws IOException {
        Trees.copy(sources.root().resolve("book/pictures"), folder);
        var map = Files.readString(folder.resolve("map.svg"));
        for (var part : sources.course().parts()) {
            Files.writeString(folder.resolve("map-" + part.key() + ".svg"), marked(map, part.key()));
        }
        var classes = Files.readString(folder.resolve("own-classes.svg"));
        for (int lab = 31; lab <= 38; lab++) {
            Files.writeString(folder.resolve("own-classes-" + lab + ".svg"), classesAfter(classes, lab));
        }
    }

    /** Marks the classes that name this lab in their {@code data-labs}, and leaves only an outline of those that come later. */
    static String classesAfter(String picture, int lab) {
        return CLASS_BOX.matcher(picture).replaceAll(box -> {
            var labs = Stream.of(box.group(1).split(" ")).map(Integer::valueOf).toList();
            if (lab < labs.get(0)) {
                return "class=\"ghost\"$2";
            }
            return "class=\"%s\"$2$3".formatted(labs.contains(lab) ? "marked" : "box");
        });
    }

    /** Returns the map, with the boxes marked that name this part in their {@code data-parts}. */
    static String marked(String map, String part) {
        return BOX.matcher(map).replaceAll(box ->
            "class=\"%s\"".formatted(List.of(box.group(2).split(" ")).contains(part) ? "marked" : box.group(1)));
    }
}
