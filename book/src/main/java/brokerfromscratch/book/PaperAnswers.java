package brokerfromscratch.book;

import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Paper has no folds, so the hints and answers of a chapter's tasks and challenges move to its end. */
final class PaperAnswers {
    private static final String BOX = "^\\[\\.(?:your-turn|challenge-task)\\V*\\R\\.(?<title>\\V+)\\R\\*{4}$.*?^\\*{4}$";
    private static final String FOLD = "\\s*^\\[%%collapsible\\.%1$s]\\R\\V+\\R====$(?<%1$s>.*?)^====$";
    private static final Pattern TASK =
        Pattern.compile("(?ms)(?<box>" + BOX + ")(?:" + FOLD.formatted("hint") + ")?" + FOLD.formatted("answer"));
    private static final String AT_THE_END = " at the end of this chapter.";
    private static final Pattern POINTER = Pattern.compile("(?m)^You'll find <<.*" + Pattern.quote(AT_THE_END));
    private static final Pattern LINK = Pattern.compile("<<([\\w-]+),[^>]+>>");

    private PaperAnswers() {}

    /** Makes the links to hints and answers name their pages. Until those are known, a number of the usual width stands in. */
    static String withPages(String page, Map<String, Integer> pagesByAnchor) {
        return POINTER.matcher(page).replaceAll(pointer -> LINK.matcher(pointer.group().replace(AT_THE_END, "."))
            .replaceAll(link -> "$0 on page " + pagesByAnchor.getOrDefault(link.group(1), 100)));
    }

    /** Leaves a link and blank lines in their place, so that warnings about the remaining text name the right line. */
    static String movedToTheEnd(String source) {
        var text = new StringBuilder();
        var hints = new StringBuilder();
        var answers = new StringBuilder();
        var task = TASK.matcher(source);
        while (task.find()) {
            var heading = "\n[discrete]\n=== " + task.group("title") + "\n";
            var hasHint = task.group("hint") != null;
            hints.append(hasHint ? heading + task.group("hint") : "");
            answers.append(heading).append(task.group("answer"));
            var left = task.group("box") + "\n\nYou'll find " + (hasHint ? "<<hints,a hint>> and " : "")
                + "<<our-answers,our answer>>" + AT_THE_END;
            var blankLines = "\n".repeat((int) (task.group().lines().count() - left.lines().count()));
            task.appendReplacement(text, Matcher.quoteReplacement(left + blankLines));
        }
        return task.appendTail(text) + (hints.isEmpty() ? "" : "\n[#hints]\n== Hints\n" + hints)
            + (answers.isEmpty() ? "" : "\n<<<\n\n[#our-answers]\n== Our answers\n" + answers);
    }
}
