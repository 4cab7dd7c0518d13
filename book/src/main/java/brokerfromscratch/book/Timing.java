package brokerfromscratch.book;

import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The timing of a deck. The notes of each slide begin with its minutes, and their sum without the solutions must be the duration
 * of the lesson.
 *
 * @param deck relative to the repository
 * @param text of the deck
 */
record Timing(Path deck, String text) {
    /** For the slide of a step or task that has no notes of its own: the time to read it, not to do it. */
    static final int STEP_MINUTES = 1;

    private static final Pattern LESSON = Pattern.compile("(?m)^:minutes: *(\\d+)");
    private static final Pattern SLIDE =
        Pattern.compile("(?m)^\\[\\.notes]\\R--\\R(?:(\\d+) minutes?\\b)?|^(?:step|task)::.*](?!\\s*\\[\\.notes])");
    private static final Pattern WORK = Pattern.compile("(?m)^\\d+ minutes?, then (\\d+) minutes of work");
    private static final Pattern PRINTED =
        Pattern.compile("(?s)<section(?=.*?<aside class=\"notes\">(?:<[^>]*>|\\s)*(\\d+) minute)");

    void check(Problems problems) {
        SLIDE.matcher(text).results().filter(slide -> slide.group().startsWith("[") && slide.group(1) == null).forEach(notes ->
            problems.add(Sources.slashes(deck) + ":" + (text.substring(0, notes.start()).lines().count() + 3),
                "notes begin with how long the slide takes: `3 minutes.`"));
        var lesson = LESSON.matcher(text);
        var sum = minutesOfSlides(Solutions.lesson(text)).stream().mapToInt(Integer::intValue).sum();
        if (!lesson.find()) {
            problems.add(Sources.slashes(deck), "say below the title how long the lesson is: `:minutes: 45`");
        } else if (sum != Integer.parseInt(lesson.group(1))) {
            problems.add(Sources.slashes(deck),
                "the slides take %d minutes together, and the deck says %s".formatted(sum, lesson.group(1)));
        }
    }

    static List<Integer> minutesOfSlides(String text) {
        return SLIDE.matcher(text).results().map(slide -> slide.group(1) != null ? Integer.parseInt(slide.group(1))
            : slide.group().startsWith("[") ? 0 : STEP_MINUTES).toList();
    }

    /** Returns 5 for a slide whose notes begin with "1 minute, then 5 minutes of work". Only a workshop counts these. */
    static int minutesOfWork(String slide) {
        var work = WORK.matcher(slide);
        return work.find() ? Integer.parseInt(work.group(1)) : 0;
    }

    /** Gives each printed slide the seconds from its notes. The speaker's clock reads them, and shows who is behind. */
    static String forTheClock(String html) {
        return PRINTED.matcher(html).replaceAll(slide ->
            Matcher.quoteReplacement("<section data-timing=\"" + Integer.parseInt(slide.group(1)) * 60 + "\""));
    }
}
