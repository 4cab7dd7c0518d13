package brokerfromscratch.book;

import brokerfromscratch.brokers.machine.Stamp;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Builds each chapter's deck without and with its solutions, and then the workshops: {@code Decks ROOT TARGET}. */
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
        Map.entry("revealjs_pdfseparatefragments", "false"),          // a handout has one page per slide, not one per key
        Map.entry("revealjs_plugin_zoom", "disabled"),
        Map.entry("revealjs_plugin_search", "disabled"));

    private static final String REVEAL = "<script src=\"reveal.js/dist/reveal.js\">";

    /** These add the steps of recordings to the slides, so they must run before reveal.js counts the steps. */
    private static final String PLAYERS = "<script src=\"player.js\"></script><script src=\"recordings.js\"></script>";

    private static final String SCRIPTS = """
        <script src="engine.js"></script><script src="playground.js"></script>\
        <script src="deck.js"></script><script src="steps.js"></script>\
        <script src="breaks.js"></script><script src="mirror.js"></script>""";

    private static final List<String> THEME = List.of("slides/theme/deck.css", "slides/theme/layouts.css", "slides/theme/deck.js",
        "slides/theme/recordings.js", "slides/theme/breaks.js", "slides/theme/mirror.js", "slides/theme/steps.js",
        "slides/pictures/wide.css", "book/theme/code.css", "book/pictures/picture.css");

    private static final Pattern TRANSCRIPT = Pattern.compile("(?s)<span class=\"prompt\">jshell.*?(?=</code>)");
    private static final Pattern NOTES = Pattern.compile("(?s)<aside class=\"notes\">.*?</aside>");

    private final Path root;
    private final Path target;
    private final TitleSlide titles;
    private final Problems problems = new Problems();
    private final Map<Deck, List<String>> faults = new LinkedHashMap<>();

    private Decks(Path root, Path target) throws IOException {
        this.root = root;
        this.target = target;
        this.titles = TitleSlide.read(root);
    }

    public static void main(String[] arguments) throws IOException {
        build(Path.of(arguments[0]).toRealPath(), Path.of(arguments[1]));
    }

    /** Builds the decks if a source has changed, and returns their folder. */
    static Path build(Path root, Path target) throws IOException {
        var folder = target.resolve("decks");
        var stamp = Stamp.ofPages(root, "slides");
        if (!stamp.isCurrent()) {
            new Decks(root, target).make(folder);
            stamp.save(List.of(folder.resolve("index.html").toRealPath()));
        }
        PlaygroundEngine.copyTo(folder, root);               // depends on Maven's profile, not on a source
        return folder;
    }

    private void make(Path folder) throws IOException {
        var decks = Deck.all(root);
        var printed = printed(decks);
        decks.stream().filter(Deck::isOfChapter).map(faults::get).forEach(problems::addAll);
        problems.exitIfAny();

        Trees.delete(folder);
        Files.createDirectories(folder);
        for (var deck : decks.stream().filter(Deck::isOfChapter).map(Deck::name).toList()) {
            Files.writeString(folder.resolve(deck + ".html"), Solutions.removedFrom(printed.get(deck)));
            Files.writeString(folder.resolve(deck + "-solutions.html"), printed.get(deck));
        }
        new DeckIndex(root, writeWorkshops(printed, folder), true).writeTo(folder);
        copyThemeTo(folder);
    }

    /** Returns the workshops that got a deck. Each one's faults and warnings go into a file that {@code lab slides} prints. */
    private List<Workshop> writeWorkshops(Map<String, String> printed, Path folder) throws IOException {
        var written = new ArrayList<Workshop>();
        for (var name : Workshop.names(root)) {
            var own = new Problems();
            var workshop = Workshop.read(root, name, own);
            var ofSlides = workshop.map(this::faultsInSlidesOf).orElse(List.of());
            if (workshop.isPresent() && ofSlides.isEmpty()) {
                Files.writeString(folder.resolve(name + ".html"), new WorkshopDeck(workshop.get(), printed, titles).html());
                written.add(workshop.get());
            }
            own.addAll(ofSlides);
            if (!own.all().isEmpty()) {
                own.all().forEach(System.err::println);
                Files.write(folder.resolve(name + ".problems.txt"), own.all());
            }
        }
        return written;
    }

    private List<String> faultsInSlidesOf(Workshop workshop) {
        var used = workshop.slides().stream().map(Deck.Slide::deck).toList();
        return faults.keySet().stream().filter(deck -> used.contains(deck) || deck.name().equals(WorkshopDeck.FRAME))
            .flatMap(deck -> faults.get(deck).stream()).toList();
    }

    private void copyThemeTo(Path folder) throws IOException {
        Trees.copy(root.resolve("slides/theme/vendor/reveal.js"), folder.resolve("reveal.js"));
        for (var file : THEME) {
            Files.copy(root.resolve(file), folder.resolve(Path.of(file).getFileName()));
        }
        Recordings.copyPlayerTo(folder);
        ChallengeBlocks.copyFilesTo(root, folder);
    }

    /** Returns the HTML of each deck with its solutions, by name, and notes its {@link #faults}. */
    private Map<String, String> printed(List<Deck> decks) throws IOException {
        var pictures = target.resolve("pictures");
        Pictures.copy(Sources.of(root), pictures);
        Trees.copy(root.resolve("slides/pictures"), pictures);
        var printed = new LinkedHashMap<String, String>();
        try (var press = PageRenderer.forPages(root, pictures, problems)) {
            for (var deck : decks) {
                try {
                    var slides = Listings.withPrompts(press.deck(root.resolve(deck.file()), checkedText(deck), ATTRIBUTES));
                    var html = Timing.forTheClock(withAnswersOnKeys(titles.in(withoutBookLinksInNotes(slides), deck)));
                    printed.put(deck.name(), html.replace(REVEAL, PLAYERS + REVEAL).replace("</body>", SCRIPTS + "</body>"));
                } catch (IllegalArgumentException | NoSuchFileException e) {
                    problems.add(Sources.slashes(deck.file()), e.getMessage());
                }
                faults.put(deck, problems.take());
            }
        }
        return printed;
    }

    /** JShell's answer to a line appears with the next key, so that the room can predict it. */
    static String withAnswersOnKeys(String html) {
        return TRANSCRIPT.matcher(html).replaceAll(code -> Matcher.quoteReplacement("<span>"
            + code.group().replaceAll("</kbd>\n(?!<span class=\"prompt\">)", "$0</span><span class=\"fragment\">") + "</span>"));
    }

    /** Notes include parts of a chapter, whose links into the book would lead nowhere from a deck. */
    static String withoutBookLinksInNotes(String html) {
        return NOTES.matcher(html).replaceAll(notes ->
            Matcher.quoteReplacement(notes.group().replaceAll("(?s)<a href=\"(?!https?:)[^>]*>(.*?)</a>", "$1")));
    }

    private String checkedText(Deck deck) throws IOException {
        var steps = new StepSlides(root, deck.name());
        new Timing(deck.file(), deck.text()).check(problems);
        Solutions.check(Sources.slashes(deck.file()), deck.text(), steps.files(), problems);
        var work = target.resolve("includes");
        var text = AnswerNotes.includedIn(steps.includedIn(deck.text(), work, problems), root, work);
        if (deck.isOfSmallBroker()) {
            text = new TaskSlides(root, deck.name()).includedIn(text, work, problems);
        }
        return deck.isOfChapter() ? ChapterDiagrams.includedIn(text, LabSteps.chapter(root, deck.name()), work) : text;
    }
}
