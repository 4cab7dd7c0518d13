package brokerfromscratch.lab.course;

import brokerfromscratch.lab.marks.MarkedLayer;
import brokerfromscratch.lab.marks.RulesFold;
import brokerfromscratch.lab.marks.StandIns;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntPredicate;
import java.util.function.UnaryOperator;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A lab's chapter as plain text, so that nobody has to build the book in order to read. A paragraph is one line.
 *
 * @param anchors  the line of each anchor, such as {@code step-1} or {@code must-scan-all}
 * @param headings the first line of each section, in ascending order
 */
public record Chapter(List<String> lines, Map<String, Integer> anchors, List<Integer> headings) {
    /** Matches a folded block, unless it has requirements for the reader's own design. The group is its title. */
    private static final Pattern FOLDED = Pattern.compile("(?m)^\\[%collapsible(?!\\.design).*\\R(\\..*)\\R====$(?s:.*?)^====$");

    private static final Pattern FOR_OWN_DESIGN = Pattern.compile("(?ms)^\\[%collapsible\\.design]\\R\\V+\\R====$.*?^====$");

    /** Matches a step, or one of its parts. The group is its number. */
    private static final Pattern STEP = Pattern.compile("(?s)// tag::step-(\\d+)\\[].*?// end::step-\\1\\[]");
    private static final Pattern MUST = Pattern.compile("\\[\\[(must-[\\w-]+)]]");

    /** Matches a listing of given code. The group is its stand-in, which the text around it explains. */
    private static final Pattern GIVEN_CODE =
        Pattern.compile("(?ms)^ifdef::\\V+\\Rprogram::\\V+\\R\\V+\\R\\V+\\R// generated\\R(.*?)^endif::\\V+\\R");

    /** Matches the rest of a step in chapters 31 to 38, from its tour of our code on. */
    private static final Pattern FROM_TOUR =
        Pattern.compile("(?ms)^\\[discrete]\\R=== The (code around|given code).*?(?=^(\\[#[\\w-]+]\\R)?== )");
    private static final Pattern STARTS_BROKER = Pattern.compile("(?<=\\./lab )(jshell|run) \\d\\d( --brokers 3)?");

    /** It has no lines if this copy of the course has no book. */
    public static Chapter of(CourseLab lab) {
        return of(lab, UnaryOperator.identity());
    }

    /** Leaves out what only a reader with their own design needs. */
    public static Chapter forTasks(CourseLab lab) {
        return of(lab, text -> FOR_OWN_DESIGN.matcher(text).replaceAll(""));
    }

    /** Keeps the questions, but replaces each folded answer with a line that says where to read it. */
    static Chapter withoutAnswers(CourseLab lab) {
        var note = "[Think first, then look it up: press c in " + LearnerContext.type("watch", lab.lab()) + ".]";
        return of(lab, text -> closed(rulesClosed(lab, FROM_TOUR.matcher(text).replaceAll(""), step -> false), note));
    }

    /** Closes the folded rules of each step that isn't green. Its other folds close, too, because they discuss those rules. */
    public static Chapter withoutRules(CourseLab lab, IntPredicate isGreen) {
        return of(lab, text -> rulesClosed(lab, text, isGreen));
    }

    /** Returns what {@link #withoutRules} leaves out of a step. */
    public static List<String> foldsOf(CourseLab lab, int step) {
        var folds = STEP.matcher(sourceOf(lab)).results().filter(part -> numberOf(part) == step && RulesFold.isIn(part.group()))
            .flatMap(part -> FOLDED.matcher(part.group()).results()).map(MatchResult::group);
        return ofExcerpt(lab, folds.collect(Collectors.joining("\n"))).lines();
    }

    private static String rulesClosed(CourseLab lab, String text, IntPredicate isGreen) {
        var note = "[Folded. To read it, press f while " + LearnerContext.type("watch", lab.lab()) + " is at this step.]";
        return STEP.matcher(text).replaceAll(part -> Matcher.quoteReplacement(
            RulesFold.isIn(part.group()) && !isGreen.test(numberOf(part)) ? closed(part.group(), note) : part.group()));
    }

    private static int numberOf(MatchResult step) {
        return Integer.parseInt(step.group(1));
    }

    /** Replaces the content of each fold with a note. Its anchors stay, because they lead to the right part of a step. */
    private static String closed(String text, String note) {
        return FOLDED.matcher(text).replaceAll(fold -> {
            var anchors = MUST.matcher(fold.group()).results().map(must -> "[#" + must.group(1) + "]\n");
            return anchors.collect(Collectors.joining()) + "$1\n----\n" + Matcher.quoteReplacement(note) + "\n----";
        });
    }

    private static Chapter of(CourseLab lab, UnaryOperator<String> edit) {
        return ofExcerpt(lab, edit.apply(sourceOf(lab)));
    }

    static Chapter ofExcerpt(CourseLab lab, String asciidoc) {
        return new PlainText(lab.repository().root(), LearnerContext.type("book", lab.lab())).of(asciidoc);
    }

    static String sourceOf(CourseLab lab) {
        var file = lab.chapter();
        return Files.exists(file) ? StandIns.removedFrom(GIVEN_CODE.matcher(MarkedLayer.text(file)).replaceAll("$1")) : "";
    }

    /** Returns the first line of the section that has this requirement, or else of the step. */
    public int sectionOf(int step, String must) {
        var line = anchors.getOrDefault("must-" + must, anchors.getOrDefault(step == 0 ? "moment" : "step-" + step, 0));
        return headings.stream().filter(heading -> heading <= line).reduce(0, Math::max);
    }

    /** Returns the arguments of {@code lab} for the example that follows a step's last task, such as {@code jshell 33}. */
    public Optional<String> exampleAfterTasks(int step) {
        var text = String.join("\n", section(sectionOf(step, "")));
        var lastAnswer = text.lastIndexOf("[Our answer");
        return lastAnswer < 0 ? Optional.empty()
            : STARTS_BROKER.matcher(text.substring(lastAnswer)).results().map(MatchResult::group).findFirst();
    }

    /** Returns where the reading for a section begins: after the section of the step before it. */
    public int readingFor(int section) {
        return anchors.entrySet().stream().filter(anchor -> anchor.getKey().startsWith("step-") && anchor.getValue() < section)
            .map(anchor -> endOf(anchor.getValue())).reduce(0, Math::max);
    }

    /** True if that reading has a section besides the chapter's opening. */
    boolean leadsUpTo(int section) {
        return headings.stream().anyMatch(heading -> heading > 0 && heading >= readingFor(section) && heading < section);
    }

    /** Returns the lines of the section that begins at this line. */
    public List<String> section(int first) {
        return lines.subList(first, endOf(first));
    }

    private int endOf(int section) {
        return headings.stream().filter(heading -> heading > section).findFirst().orElse(lines.size());
    }
}
