package brokerfromscratch.book;

import brokerfromscratch.book.Deck.Slide;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.yaml.snakeyaml.Yaml;

/**
 * Finds the slides that a workshop names, even by the ids of an earlier release.
 *
 * @param formerIds    for each deck, the successor of each such id, or null if it has none
 * @param slidesByDeck those that are read already, by the deck's number
 */
record SlideFinder(List<Deck> decks, Map<String, Map<String, String>> formerIds, Map<String, List<Slide>> slidesByDeck) {
    SlideFinder(List<Deck> decks, Map<String, Map<String, String>> formerIds) {
        this(decks, formerIds, new HashMap<>());
    }

    static SlideFinder read(Path root) throws IOException {
        return new SlideFinder(Deck.all(root), new Yaml().load(Files.readString(root.resolve("slides/former-ids.yaml"))));
    }

    /**
     * Returns the slides for {@code 02 moment}, or for {@code 02 index..step-2}, which includes both ends.
     *
     * @param warnings gets a sentence for each slide that is gone
     * @throws IllegalArgumentException if no release has had these slides
     */
    List<Slide> find(String range, List<String> warnings) throws IOException {
        var words = range.split(" *\\.\\. *| +", 3);
        var deck = decks.stream().filter(each -> words.length > 1 && each.number().equals(words[0])).findFirst()
            .orElseThrow(() -> new IllegalArgumentException("`" + range + "` must name a deck and a slide, like `02 moment`"));
        var slides = slidesOf(deck);
        var ids = slides.stream().map(Slide::id).toList();
        var ends = List.of(words[1], words[words.length - 1]);
        var former = formerIds.getOrDefault(deck.number(), Map.of());

        var renamed = ends.stream().map(id -> ids.contains(id) || former.get(id) == null ? id
            : former.get(id).replaceFirst("^" + deck.number() + " ", "")).toList();
        var current = between(renamed, ids);
        if (!current.isEmpty()) {
            return slides.stream().filter(slide -> current.contains(slide.id())).toList();
        }
        var moved = between(ends, List.copyOf(former.keySet()));
        if (!moved.isEmpty()) {
            return successors(deck, moved, warnings);
        }
        var unknown = "there is no `" + range + "`; that deck has " + String.join(", ", ids);
        // Such an id is only a position, which any release may have had.
        if (ends.stream().anyMatch(id -> id.matches("slide-\\d+") && !ids.contains(id))) {
            warnings.add("skipped, because " + unknown);
            return List.of();
        }
        throw new IllegalArgumentException(unknown);
    }

    private List<Slide> slidesOf(Deck deck) throws IOException {
        if (!slidesByDeck.containsKey(deck.number())) {
            slidesByDeck.put(deck.number(), deck.slides());
        }
        return slidesByDeck.get(deck.number());
    }

    private List<Slide> successors(Deck deck, List<String> ids, List<String> warnings) throws IOException {
        var slides = new ArrayList<Slide>();
        for (var id : ids) {
            var successor = formerIds.get(deck.number()).get(id);
            if (successor == null) {
                warnings.add("`" + deck.number() + " " + id + "` no longer exists, so it is skipped");
            } else {
                slides.addAll(find(successor, warnings));
            }
        }
        return slides;
    }

    /** Returns an empty list if an end is missing, or if they are in the wrong order. */
    private static List<String> between(List<String> ends, List<String> ids) {
        var first = ids.indexOf(ends.get(0));
        var last = ids.indexOf(ends.get(1));
        return first < 0 || last < first ? List.of() : ids.subList(first, last + 1);
    }
}
