package brokerfromscratch.book;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Builds each deck twice, without and with its solutions: {@code Decks ROOT TARGET}. */
final class Decks {
    private static final Map<String, Object> ATTRIBUTES = Map.ofEntries(
        Map.entry("revealjsdir", "reveal.js"),
        Map.entry("revealjs_customtheme", "deck.css"),
        Map.entry("revealjs_width", "1280"),
        Map.entry("revealjs_height", "720"),
        Map.entry("revealjs_margin", "0.04"),
        Map.entry("revealjs_center", "false"),
        Map.entry("revealjs_transition", "none"),
        Map.entry("revealjs_controls", "false"),
        Map.entry("revealjs_slideNumber", "c/t"),
        Map.entry("revealjs_history", "true"),
        Map.entry("revealjs_plugin_zoom", "disabled"),
        Map.entry("revealjs_plugin_search", "disabled"));

    private static final String SCRIPTS = """
        <script src="player.js"></script><script src="recordings.js"></script><script src="engine.js"></script>\
        <script src="playground.js"></script><script src="deck.js"></script>""";

    private static final Pattern TRANSCRIPT = Pattern.compile("(?s)<span class=\"prompt\">jshell.*?(?=</code>)");

    private final Path root;
    private final Path target;
    private final Problems problems = new Problems();

    private Decks(Path root, Path target) {
        this.root = root;
        this.target = target;
    }

    public static void main(String[] arguments) throws IOException {
        new Decks(Path.of(arguments[0]).toRealPath(), Path.of(arguments[1])).make();
    }

    private void make() throws IOException {
        var decks = decks();
        var printed = printed(decks);
        problems.exitIfAny();

        var folder = target.resolve("decks");
        Trees.delete(folder);
        for (var deck : printed.entrySet()) {
            Files.writeString(Files.createDirectories(folder).resolve(deck.getKey()), deck.getValue());
        }
        Trees.copy(root.resolve("slides/theme/vendor/reveal.js"), folder.resolve("reveal.js"));
        Files.copy(root.resolve("slides/theme/deck.css"), folder.resolve("deck.css"));
        Files.copy(root.resolve("slides/theme/deck.js"), folder.resolve("deck.js"));
        Files.copy(root.resolve("slides/theme/recordings.js"), folder.resolve("recordings.js"));
        Files.copy(root.resolve("book/theme/code.css"), folder.resolve("code.css"));
        Recordings.copyPlayerTo(folder);
        ChallengeBlocks.copyFilesTo(root, folder);
        PlaygroundEngine.copyTo(folder, root);
        Files.copy(root.resolve("book/pictures/picture.css"), folder.resolve("picture.css"));
        Files.writeString(folder.resolve("index.html"), index(decks));
    }

    /** Returns the pages by file name. */
    private Map<String, String> printed(List<Path> decks) throws IOException {
        var pictures = target.resolve("pictures");
        Trees.copy(root.resolve("book/pictures"), pictures);
        var printed = new LinkedHashMap<String, String>();
        try (var press = new PageRenderer(root, pictures, problems)) {
            for (var deck : decks) {
                var slides = Listings.withPrompts(press.deck(deck, checkedText(deck), ATTRIBUTES));
                var html = Timing.forTheClock(withAnswersOnKeys(slides))
                    .replace("</body>", SCRIPTS + "</body>");
                printed.put(name(deck) + ".html", Solutions.removedFrom(html));
                printed.put(name(deck) + "-solutions.html", html);
            }
        }
        return printed;
    }

    /** JShell's answer to a line appears with the next key, so that the room can predict it. */
    static String withAnswersOnKeys(String html) {
        return TRANSCRIPT.matcher(html).replaceAll(code -> Matcher.quoteReplacement("<span>"
            + code.group().replaceAll("</kbd>\n(?!<span class=\"prompt\">)", "$0</span><span class=\"fragment\">") + "</span>"));
    }

    private String checkedText(Path deck) throws IOException {
        var text = Files.readString(deck).replace("\r\n", "\n");
        var steps = new StepSlides(root, name(deck));
        new Timing(root.relativize(deck), text).check(problems);
        Solutions.check(Sources.slashes(root.relativize(deck)), text, steps.files(), problems);
        return steps.includedIn(text, target.resolve("steps"), problems);
    }

    private List<Path> decks() throws IOException {
        try (var files = Files.list(root.resolve("slides"))) {
            return files.filter(file -> file.getFileName().toString().matches("\\d\\d-.*\\.adoc")).sorted().toList();
        }
    }

    private static String name(Path deck) {
        return deck.getFileName().toString().replaceFirst("\\.adoc$", "");
    }

    private String index(List<Path> decks) throws IOException {
        var items = new StringBuilder();
        for (var deck : decks) {
            items.append(item(name(deck), Files.readString(deck)));
        }
        return Files.readString(root.resolve("slides/theme/index.html")).replace("{{decks}}", items);
    }

    private static String item(String name, String text) {
        var title = text.lines().filter(line -> line.startsWith("= ")).findFirst().orElse("= ").replaceFirst("= (\\d\\d )?", "");
        var more = Solutions.lesson(text).equals(text) ? "" : " <small><a href=\"%s-solutions.html\">with solutions</a></small>";
        return "<li><a href=\"%s.html\">%s %s</a>%s</li>\n".formatted(name, name.substring(0, 2), Html.escaped(title),
            more.formatted(name));
    }
}
