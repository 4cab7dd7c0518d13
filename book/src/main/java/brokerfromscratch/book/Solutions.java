package brokerfromscratch.book;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Keeps the solutions out of the lesson before the lab. Their slides have the role {@code solution}. Each follows its task
 * in a deck with tasks. In other decks they come last, so that all other slides have the same numbers with and without them.
 */
final class Solutions {
    private static final Pattern ANSWER = Pattern.compile("(?m)^answer::.*");
    private static final Pattern PRINTED = Pattern.compile("(?s)<section [^>]*class=\"solution\\b.*?</section>");

    private Solutions() {}

    /** Returns the text of a deck without its solutions. */
    static String lesson(String deck) {
        return Deck.sourcesOfSlides(deck).stream().filter(slide -> !slide.startsWith("[.solution")).collect(Collectors.joining());
    }

    /** @param files those in which the learner writes */
    static void check(String where, String deck, List<String> files, Problems problems) {
        var lesson = lesson(deck);
        files.stream().filter(file -> lesson.contains("/" + file + "[")).forEach(file ->
            problems.add(where, "the learner writes " + file + ", so a slide that includes it needs `[.solution]`"));
        ANSWER.matcher(lesson).results()
            .forEach(line -> problems.add(where, "a slide with `" + line.group() + "` needs `[.solution]`"));
        if (!deck.startsWith(lesson) && !deck.contains("\ntask::")) {
            problems.add(where, "slides with `[.solution]` must be the last ones");
        }
    }

    static String removedFrom(String html) {
        return PRINTED.matcher(html).replaceAll("");
    }
}
