package brokerfromscratch.book;

import brokerfromscratch.recording.Markup;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;

/**
 * Writes the page that lists all decks.
 *
 * @param hasDecks whether they are beside the page. If not, it shows the command for each in place of a link
 */
record DeckIndex(Path root, List<Workshop> workshops, boolean hasDecks) {
    void writeTo(Path folder) throws IOException {
        var page = Files.readString(root.resolve("slides/theme/index.html"));
        Files.writeString(Files.createDirectories(folder).resolve("index.html"),
            page.replace("{{volumes}}", section(Volume.THIN) + section(Volume.LARGE)));
    }

    private String section(Volume volume) throws IOException {
        var html = new Markup().add("<h2>%s</h2>\n<h3>Workshops</h3>\n<ul>\n", volume.subtitle());
        workshops.stream().filter(workshop -> volumeOf(workshop) == volume)
            .sorted(Comparator.comparing(Workshop::minutes).thenComparing(Workshop::name))
            .forEach(workshop -> add(html, workshop.name(), workshop.title(), workshop.kind(), false));
        html.raw("</ul>\n<h3>Lessons</h3>\n<ul>\n");
        Deck.all(root).stream().filter(deck -> deck.isOfChapter() && volumeOf(deck) == volume).forEach(deck ->
            add(html, deck.name(), deck.title(), deck.question(), !Solutions.lesson(deck.text()).equals(deck.text())));
        return html.raw("</ul>\n").toString();
    }

    private static Volume volumeOf(Workshop workshop) {
        var slides = workshop.parts().stream().flatMap(part -> part.slides().stream());
        return slides.anyMatch(slide -> slide.deck().isOfSmallBroker()) ? Volume.THIN : Volume.LARGE;
    }

    private static Volume volumeOf(Deck deck) {
        return deck.isOfSmallBroker() ? Volume.THIN : Volume.LARGE;
    }

    private void add(Markup html, String name, String title, String description, boolean hasSolutions) {
        html.add(hasDecks ? "<li><a href='%1$s.html'>%2$s</a>" : "<li>%2$s <code>./lab slides %1$s</code>", name, title)
            .add(hasDecks && hasSolutions ? " (<a href='%s-solutions.html'>with solutions</a>)" : "", name)
            .add("<small>%s</small></li>\n", description);
    }
}
