package brokerfromscratch.lab.screen;

import brokerfromscratch.lab.check.CheckResult;
import brokerfromscratch.lab.check.LabReport;
import brokerfromscratch.lab.check.Problem;
import brokerfromscratch.lab.check.RequirementMark;
import brokerfromscratch.lab.check.RequirementMark.State;
import brokerfromscratch.lab.rules.RulesReport;
import brokerfromscratch.lab.rules.Verdict;
import brokerfromscratch.lab.screen.Line.Tone;
import brokerfromscratch.lab.steps.LabFile;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Fills the {@link Layout} of {@code lab watch} for a learner who doesn't go task by task. The step's promise or its next
 * requirement stands above at most one failure.
 *
 * @param standing after the last run that compiled, so that a typo doesn't take the step off the screen
 */
public record StepScreen(Standing standing, Window window, boolean offersMoment) {
    private static final String KEYS = "h hint   a answer   s step   c chapter   r report   %sn next   q quit";

    public List<Line> framed(List<Line> body, String status) {
        var holding = standing.holding();
        var lab = report().lab();
        var marks = lab.steps().stream().map(step -> mark(holding.contains(Standing.green(step.number()))) + " " + step.number())
            .collect(Collectors.joining("  ")) + "  " + mark(report().isOwnMomentGreen()) + " moment";
        var title = Line.between(Tone.STRONG, "Lab %s: %s".formatted(lab.lab(), lab.title()), marks, window.width());
        return window.frame(title, body, status, keys());
    }

    // ---- the kinds of body ----

    public List<Line> ofProblem(Problem problem, List<String> differences) {
        return layout().withProblem(problem, differences);
    }

    public List<Line> afterRepair() {
        return layout().with(window.text(Tone.FAINT, "The error is gone."));
    }

    public List<Line> withoutVerdict(List<String> why) {
        return layout().withoutVerdict(why);
    }

    /** @param offers what to do next; they stand above the verdicts, so that a long story can't push them out */
    public List<Line> ofQuickTests(RulesReport tests, List<String> offers) {
        var step = report().lab().step(tests.verdicts().get(0).task().step());
        var verdicts = new ArrayList<>(window.text(Tone.STRONG, offers));
        for (var verdict : tests.verdicts()) {
            verdicts.addAll(window.text(Tone.of(verdict.kind()), verdict.inWords()));
            if (verdict.kind() == Verdict.Kind.FAILED) {
                verdicts.addAll(window.indented(verdict.decisive().story()));
            }
        }
        return new Layout(window, List.of(heading(step)), window.room(keys())).with(verdicts);
    }

    /**
     * @param differences where the learner's code differs from the book's, most important first
     * @param offers      what to do next, once the lab is green
     */
    public List<Line> ofChecks(List<String> differences, List<String> offers, boolean isFinished) {
        if (standing.fails()) {
            return failure(report().next().orElseThrow(), differences, offers);
        }
        if (standing.isDone()) {
            return done(offers, isFinished);
        }
        if (report().isCoreGreen()) {
            var moment = report().isOwnMomentGreen() ? window.moment(report())
                : window.text(Tone.STRONG, "All core steps are green. Now the moment:\n  " + report().lab().moment());
            return window.cut(Line.joined(greenSteps(), unfoldedRules(), moment), window.room(keys()));
        }
        return standing.next().map(this::unwritten).orElseGet(() -> layout().with(greenSteps()));
    }

    // ---- the step ----

    private Layout layout() {
        var ofEarlierLab = report().next().filter(CheckResult::isOfEarlierLab).isPresent();
        return new Layout(window, standing.step().map(this::task)
            .orElseGet(() -> window.text(Tone.STRONG, ofEarlierLab ? "An earlier lab" : "The moment")), window.room(keys()));
    }

    private List<Line> task(LabFile.Step step) {
        var page = standing.page();
        var next = standing.nextRequirement(step.number());
        var goal = page.promiseOf(step.number()).map("Your promise: "::concat)
            .or(() -> next.flatMap(page::words).map("Next:  your code must %s."::formatted))
            .or(() -> standing.next().filter(page::showsTitleOf).map(check -> "Next check:  " + check.title() + "."));
        return Line.joined(List.of(heading(step)), window.text(Tone.STRONG, goal.stream().toList()),
            window.text(Tone.PLAIN, page.toolsOf(step.number(), next.orElse("")).stream().map("  * "::concat).toList()));
    }

    private Line heading(LabFile.Step step) {
        var count = report().isInDoubt(step.number()) ? "the examples pass" : tally(standing.marks(step.number()));
        return Line.between(Tone.PLAIN, "Step %d: %s".formatted(step.number(), step.title()), count, window.width());
    }

    private String tally(List<RequirementMark> marks) {
        var holds = marks.stream().map(mark -> mark.state() == State.HOLDS).toList();
        var signs = holds.stream().map(this::mark).collect(Collectors.joining(" "));
        return marks.isEmpty() ? "" : "%s  %d of %d".formatted(signs, Collections.frequency(holds, true), marks.size());
    }

    // ---- what is left to do ----

    private List<Line> failure(CheckResult check, List<String> differences, List<String> offers) {
        var page = standing.page();
        var isFolded = page.isFolded(check.broken());
        var isTitleAbove = report().isFromOutside() && standing.step().isPresent();
        var title = page.showsTitleOf(check) && !isTitleAbove ? ": " + check.title() : "";
        var rule = page.words(check.broken()).filter(any -> isFolded && page.showsRuleOf(check))
            .map("Your code must %s."::formatted).stream().toList();
        var heading = Line.joined(
            window.text(Tone.BAD, "Failing check:  " + check.name() + title + (isFolded ? "  (f unfolds the rules)" : "")),
            window.indented(rule));
        var shown = report().isFromOutside() ? check : check.printing(outputFor(check), 0);
        return layout().withFailure(Line.joined(greenSteps(), window.text(Tone.PLAIN, offers)), heading,
            new Failure(shown, report().isFromOutside(), window.width()), differences);
    }

    private List<Line> unwritten(CheckResult check) {
        var place = check.where().stream().findFirst().or(() -> standing.step().map(LabFile.Step::file)).orElse("");
        var todo = Line.joined(window.indented(List.of("to write   " + check.message(), "open       " + place)),
            Failure.printed(report().isFromOutside() ? List.of() : outputFor(check), window.width(), window.room(keys()) / 3));
        var advice = window.text(Tone.FAINT, standing.page().promiseOf(check.step()).isPresent()
            ? "Press s for the step's situation, or f to unfold its worked answer."
            : "Press s to read the step, or c for the background in the chapter.");
        return layout().with(Line.joined(greenSteps(), unfoldedRules(), metRequirements(), todo, advice),
            Line.joined(greenSteps(), todo));
    }

    /** Returns what this check has printed. It may not reach the learner's line, so another check of its step can stand in. */
    private List<String> outputFor(CheckResult check) {
        var other = report().ofStep(check.step()).stream().filter(each -> !each.output().isEmpty()).findFirst();
        if (!check.output().isEmpty() || other.isEmpty()) {
            return check.output();
        }
        var name = standing.page().isFolded(other.get().must()) ? "another check" : other.get().name();
        return Stream.concat(Stream.of("in " + name + ":"), other.get().output().stream()).toList();
    }

    // ---- what has just turned green ----

    private List<Line> greenSteps() {
        return ticked(standing.newSteps().stream().map(step -> "Step %d is green: %s%s".formatted(step.number(), step.title(),
            standing.page().promiseOf(step.number()).isPresent() ? ". Press a for our answer." : "")));
    }

    private List<Line> unfoldedRules() {
        return window.indented(standing.newSteps().stream().flatMap(step -> standing.marks(step.number()).stream())
            .filter(mark -> standing.page().isFolded(mark.name())).map(mark -> window.tick() + " " + mark.words()).toList());
    }

    private List<Line> metRequirements() {
        return ticked(standing.newRequirements().stream()
            .filter(mark -> !report().isGreen(mark.check().step()) && !standing.page().isFolded(mark.name()))
            .map(RequirementMark::words));
    }

    private List<Line> done(List<String> offers, boolean isFinished) {
        var more = new ArrayList<String>();
        standing.step().ifPresent(step ->
            more.add("For another evening, try step %d: %s. Press s to read it.".formatted(step.number(), step.title())));
        if (!report().remarks().isEmpty()) {
            more.add("The code review has a remark. Press r to read it.");
        }
        var below = Line.joined(window.text(Tone.STRONG, offers), window.text(Tone.PLAIN, more));
        var above = Line.joined(window.banner(report().lab().lab(), isFinished), greenSteps(), window.moment(report()));
        return Line.joined(window.cut(above, window.room(keys()) - below.size()), below);
    }

    private List<Line> ticked(Stream<String> wins) {
        return window.text(Tone.GOOD, wins.map(words -> window.tick() + " " + words).toList());
    }

    private String mark(boolean isGreen) {
        return isGreen ? window.tick() : window.dot();
    }

    private String keys() {
        return KEYS.formatted(offersMoment ? "m moment   " : "");
    }

    private LabReport report() {
        return standing.report();
    }
}
