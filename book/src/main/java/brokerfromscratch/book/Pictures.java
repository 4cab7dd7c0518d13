package brokerfromscratch.book;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Provides the pictures for a build: those in {@code book/pictures}, a map for each part, and the small broker's classes. */
final class Pictures {
    static final Path FOLDER = Path.of("book", "pictures");
    /** Begins the style sheet that a picture carries for a code host. */
    static final String GENERATED_STYLE = "/* generated, like the width above */";

    private static final Pattern FOR_A_CODE_HOST =
        Pattern.compile("(?s) width=\"\\d+\">\\s*<style>" + Pattern.quote(GENERATED_STYLE) + ".*?</style>");
    private static final Pattern BOX = Pattern.compile("class=\"(box|ghost)\" data-parts=\"([a-z ]+)\"");
    private static final Pattern CLASS_BOX = Pattern.compile("class=\"box\" data-labs=\"([\\d ]+)\"([^>]*>)(<text.*</text>)");

    private Pictures() {}

    static void copy(Sources sources, Path folder) throws IOException {
        Trees.copy(sources.root().resolve(FOLDER), folder);
        for (var picture : all(sources).entrySet()) {
            Files.writeString(folder.resolve(picture.getKey()), picture.getValue());
        }
    }

    /** Returns the pictures by file name. */
    static Map<String, String> all(Sources sources) throws IOException {
        var pictures = new TreeMap<String, String>();
        try (var files = Files.newDirectoryStream(sources.root().resolve(FOLDER), "*.svg")) {
            for (var file : files) {
                pictures.put(file.getFileName().toString(), drawing(file));
            }
        }
        for (var part : sources.course().parts()) {
            var map = marked(pictures.get("map.svg"), part.key());
            if (map.contains("class=\"marked\"")) {             // the small broker is no part of this map
                pictures.put("map-" + part.key() + ".svg", map);
            }
        }
        for (int lab = 31; lab <= 38; lab++) {
            pictures.put("own-classes-" + lab + ".svg", classesAfter(pictures.get("own-classes.svg"), lab));
        }
        return pictures;
    }

    /** Returns a picture without its generated size and style, so that it takes those of the page or the slide. */
    static String drawing(Path file) throws IOException {
        return FOR_A_CODE_HOST.matcher(Files.readString(file).replace("\r\n", "\n")).replaceFirst(">");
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
