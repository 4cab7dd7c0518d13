package brokerfromscratch.book;

import brokerfromscratch.lab.marks.RulesFold;
import java.util.Map;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Paper has no folds, so a chapter's guided ways, hints, answers and folded rules move to its end. */
final class PaperAnswers {
    private static final String BOX = "^\\[\\.(?:your-turn|challenge-task)\\V*\\R\\.(?<title>\\V+)\\R\\*{4}$.*?^\\*{4}$";
    private static final String FOLD = "\\s*^\\[%%collapsible\\.%1$s]\\R\\V+\\R====$(?<%1$s>.*?)^====$";
    private static final Pattern TASK =
        Pattern.compile("(?ms)(?<box>" + BOX + ")(?:" + FOLD.formatted("hint") + ")?" + FOLD.formatted("answer"));
    private static final Pattern STEP = Pattern.compile("(?ms)^// tag::step-\\d+\\[].*?^=+ (\\V+)$.*?^// end::step-\\d+\\[]");
    private static final Pattern ANY_FOLD = Pattern.compile("(?ms)^\\[%collapsible\\V*\\R\\.(\\V+)\\R====$(.*?)^====$");
    private static final Pattern GUIDED_WAY =
        Pattern.compile("(?ms)^\\[%collapsible(?:%open)?\\.guided]\\R\\.(\\V+)\\R=====$(.*?)^=====$");
    private static final String AT_THE_END = " at the end of this chapter.";
    private static final Pattern POINTER =
        Pattern.compile("(?m)^(You'll find|If you type every line, follow|Now return to) <<.*");
    private static final Pattern LINK = Pattern.compile("<<([\\w-]+),[^>]+>>");

    private final StringBuilder guidedWays = new StringBuilder();
    private final StringBuilder hints = new StringBuilder();
    private final StringBuilder answers = new StringBuilder();
    private int guidedWayCount;

    private PaperAnswers() {}

    /** Adds page numbers to the links to and from a chapter's end. The first pass uses 100 as a placeholder. */
    static String withPages(String page, Map<String, Integer> pagesByAnchor) {
        return POINTER.matcher(page).replaceAll(pointer -> LINK.matcher(pointer.group().replace(AT_THE_END, "."))
            .replaceAll(link -> "$0 on page " + pagesByAnchor.getOrDefault(link.group(1), 100)));
    }

    static String movedToTheEnd(String source) {
        var end = new PaperAnswers();
        var text = replaced(GUIDED_WAY, source, way -> end.moveGuidedWay(way, source.substring(0, way.start())));
        text = replaced(TASK, text, end::moveHintAndAnswer);
        text = replaced(STEP, text, end::moveRules);
        return text + end.guidedWays + (end.hints.isEmpty() ? "" : "\n[#hints]\n== Hints\n" + end.hints)
            + (end.answers.isEmpty() ? "" : "\n<<<\n\n[#our-answers]\n== Our answers\n" + end.answers);
    }

    /** Pads each replacement with blank lines, so that warnings about the remaining text name the right line. */
    private static String replaced(Pattern pattern, String text, Function<Matcher, String> replacement) {
        var matcher = pattern.matcher(text);
        return matcher.replaceAll(found -> {
            var left = replacement.apply(matcher);
            return Matcher.quoteReplacement(left + "\n".repeat((int) (found.group().lines().count() - left.lines().count())));
        });
    }

    /** Leaves a section with a hidden title to return to, because we can look up page numbers only for sections. */
    private String moveGuidedWay(Matcher way, String before) {
        var section = before.lines().filter(line -> line.startsWith("== ")).reduce("== ", (first, last) -> last).substring(3);
        guidedWayCount++;
        guidedWays.append("""

            [#guided-way-%1$d]
            == [.guided]#%2$s#

            _%3$s_
            %4$s
            Now return to <<before-guided-way-%1$d,where you left off>>.
            """.formatted(guidedWayCount, way.group(1), section, way.group(2)));
        return """
            [#before-guided-way-%1$d%%notitle]
            ifdef::backend-pdf[=== Line by line]
            If you type every line, follow <<guided-way-%1$d,the guided way>>%2$s Then come back here.\
            """.formatted(guidedWayCount, AT_THE_END);
    }

    private String moveHintAndAnswer(Matcher task) {
        var hasHint = task.group("hint") != null;
        hints.append(hasHint ? heading(task.group("title")) + task.group("hint") : "");
        answers.append(heading(task.group("title"))).append(task.group("answer"));
        return task.group("box") + "\n\nYou'll find " + (hasHint ? "<<hints,a hint>> and " : "") + "<<our-answers,our answer>>"
            + AT_THE_END;
    }

    /** The answers to such a step's questions move with its rules, because they discuss them. */
    private String moveRules(Matcher step) {
        if (!RulesFold.isIn(step.group())) {
            return step.group();
        }
        answers.append(heading(step.group(1)));
        return replaced(ANY_FOLD, step.group(), fold -> {
            var isRules = RulesFold.isIn(fold.group());
            var question = isRules ? "" : "*" + fold.group(1) + "*";
            answers.append('\n').append(question).append('\n').append(fold.group(2));
            return "%s\nYou'll find <<our-answers,%s>>%s"
                .formatted(question, isRules ? fold.group(1).replaceFirst("^The ", "the ") : "our answer", AT_THE_END);
        });
    }

    private static String heading(String title) {
        return "\n[discrete]\n=== " + title + "\n";
    }
}
