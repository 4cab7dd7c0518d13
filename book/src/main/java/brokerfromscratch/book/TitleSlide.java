package brokerfromscratch.book;

import brokerfromscratch.recording.Markup;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Makes the content of a title slide: a headline, beside the map of the broker with the lesson's place.
 *
 * @param map     the text of {@code map.svg}, which shows the large broker
 * @param classes the text of {@code own-classes.svg}, which shows the small one
 */
record TitleSlide(String map, String classes) {
    /** Attributes for a slide with light text on the accent colour. */
    static final String DARK = "data-background-color=\"#0b4f59\"";

    private static final Pattern PLAIN = Pattern.compile("(?s)<section class=\"title\"[^>]*>\\s*<h1>.*?</h1>");

    static TitleSlide read(Path root) throws IOException {
        var pictures = root.resolve(Pictures.FOLDER);
        return new TitleSlide(Pictures.drawing(pictures.resolve("map.svg")),
            Pictures.drawing(pictures.resolve("own-classes.svg")));
    }

    /** Returns the printed deck with this slide in place of Asciidoctor's. The notes stay. */
    String in(String html, Deck deck) {
        var around = PLAIN.split(html, 2);
        return around[0] + "<section class=\"title\" " + DARK + ">" + of(deck.title(), deck.question(), List.of(deck))
            + around[1];
    }

    /** Marks what these decks are about. */
    String of(String kicker, String headline, List<Deck> decks) {
        var picture = !decks.isEmpty() && decks.stream().allMatch(Deck::isOfSmallBroker) ? smallBroker(decks)
            : largeBroker(decks.stream().flatMap(deck -> deck.places().stream()).toList());
        return new Markup().add("<header><p>%s</p><h1>%s</h1></header>", kicker, headline)
            .raw(picture.substring(picture.indexOf("<svg"))).toString();
    }

    /** One lab marks its new classes, and several mark all that exist after the last one. */
    private String smallBroker(List<Deck> decks) {
        var picture = Pictures.classesAfter(classes, Integer.parseInt(decks.get(decks.size() - 1).number()));
        return decks.size() == 1 ? picture : picture.replace("class=\"box\"", "class=\"marked\"");
    }

    private String largeBroker(List<String> places) {
        var marked = map;
        for (var place : places) {
            var box = Pattern.compile("<rect class=\"\\w+\"([^>]*>\\s*<text[^>]*>" + Pattern.quote(place) + ")").matcher(marked);
            if (!box.find()) {
                throw new IllegalArgumentException("map.svg has no box whose text begins with `" + place + "`");
            }
            marked = box.replaceFirst("<rect class=\"marked\"$1");
        }
        return marked;
    }
}
