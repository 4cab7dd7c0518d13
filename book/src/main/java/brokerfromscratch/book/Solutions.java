package brokerfromscratch.book;

import java.util.List;
import java.util.regex.Pattern;

/**
 * Keeps the solutions out of the lesson before the lab. Their slides have the role {@code solution}, and are the last ones of a
 * deck, so that all others have the same numbers with and without them.
 */
final class Solutions {
    private static final Pattern FIRST = Pattern.compile("(?m)^\\[\\.solution\\b");
    private static final Pattern OTHER_SLIDE = Pattern.compile("(?m)^(?!\\[\\.solution\\b).*\\R(== |step::)");
    private static final Pattern PRINTED = Pattern.compile("(?s)<section [^>]*class=\"solution\\b.*?</section>");

    private Solutions() {}

    /** Returns the text of a deck up to its first solution. */
    static String lesson(String deck) {
        return FIRST.split(deck, 2)[0];
    }

    /** @param files those in which the learner writes */
    static void check(String where, String deck, List<String> files, Problems problems) {
        var lesson = lesson(deck);
        files.stream().filter(file -> lesson.contains("/" + file + "[")).forEach(file ->
            problems.add(where, "the learner writes " + file + ", so a slide that includes it needs `[.solution]`"));
        if (OTHER_SLIDE.matcher(deck.substring(lesson.length())).find()) {
            problems.add(where, "slides with `[.solution]` must be the last ones");
        }
    }

    static String removedFrom(String html) {
        return PRINTED.matcher(html).replaceAll("");
    }
}
