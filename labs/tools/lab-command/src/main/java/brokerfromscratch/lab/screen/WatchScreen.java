package brokerfromscratch.lab.screen;

import brokerfromscratch.lab.check.CheckResult;
import brokerfromscratch.lab.check.LabReport;
import brokerfromscratch.lab.check.OutsideRun;
import brokerfromscratch.lab.check.ReportText;
import brokerfromscratch.lab.check.RequirementMark;
import brokerfromscratch.lab.check.RequirementMark.State;
import brokerfromscratch.lab.check.Status;
import brokerfromscratch.lab.rules.RulesReport;
import brokerfromscratch.lab.screen.Line.Tone;
import brokerfromscratch.lab.steps.LabFile;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The screen of {@code lab watch} for a learner who doesn't go task by task: what has just turned green, the requirement that is
 * next, and at most one failure.
 */
public final class WatchScreen {
    private static final String KEYS = "h hint   s step   c chapter   r report   m moment   n next lab   q quit";

    private final Standing standing;
    private final LabReport report;
    private final List<String> differences;
    private final Window window;
    private final List<Line> body = new ArrayList<>();

    private WatchScreen(Standing standing, List<String> differences, Window window) {
        this.differences = differences;
        this.standing = standing;
        this.report = standing.report();
        this.window = window;
    }

    /**
     * @param differences where the learner's code differs from the book's, most important first
     * @param afterwards  the sentence for a learner who has finished the lab
     */
    public static List<Line> lines(Standing standing, List<String> differences, String afterwards, String status, Window window) {
        var screen = new WatchScreen(standing, differences, window);
        screen.fill(afterwards);
        return window.frame(screen.title(), screen.body, status, KEYS);
    }

    /**
     * Returns the screen for a step's quick tests.
     *
     * @param afterwards what to do next; it stands above the verdicts, so that a long story can't push it out
     */
    public static List<Line> ofQuickTests(Standing standing, RulesReport tests, String afterwards, String status, Window window) {
        var screen = new WatchScreen(standing, List.of(), window);
        screen.fill(tests, afterwards);
        return window.frame(screen.title(), screen.body, status, KEYS.replace("n next lab", "n next"));
    }

    private void fill(RulesReport tests, String afterwards) {
        var room = window.room(KEYS);
        var step = report.lab().step(tests.verdicts().get(0).task().step());
        add(Tone.PLAIN, "Step %d: %s\n".formatted(step.number(), step.title()));
        if (!afterwards.isEmpty()) {
            add(Tone.STRONG, afterwards + "\n");
        }
        tests.lines().forEach(line -> add(toneOf(line), line));
        if (body.size() > room) {
            body.set(room - 1, new Line(Tone.FAINT, "Press r for the rest."));
        }
    }

    private static Tone toneOf(String verdict) {
        if (verdict.startsWith("ok ")) {
            return Tone.GOOD;
        }
        return verdict.startsWith("FAILED ") ? Tone.BAD : Tone.PLAIN;
    }

    private Line title() {
        var holding = standing.holding();
        var steps = report.lab().steps().stream()
            .map(step -> mark(holding.contains(Standing.green(step.number()))) + " " + step.number());
        var marks = Stream.concat(steps, Stream.of(mark(report.isOwnMomentGreen()) + " moment"))
            .collect(Collectors.joining("  "));
        return Line.between(Tone.STRONG, "Lab %s: %s".formatted(report.lab().lab(), report.lab().title()), marks, window.width());
    }

    private void fill(String afterwards) {
        var next = standing.next();
        var fails = next.filter(check -> check.status() == Status.FAILED).isPresent();
        if (report.problem() != null) {
            problem();
        } else if (report.checks().isEmpty()) {
            add(Tone.PLAIN, "The first check is running. Meanwhile, press s to read the step.");
        } else if (standing.isDone() && !fails) {
            done(afterwards);
        } else {
            wins();
            if (standing.isDone()) {
                add(Tone.GOOD, afterwards + "\n");
            }
            if (report.isOwnMomentGreen() && !fails) {
                body.addAll(moment());
            } else if (report.isCoreGreen() && !fails) {
                add(Tone.STRONG, "All core steps are green. Now the moment:");
                add(Tone.PLAIN, "  " + report.lab().moment());
            } else {
                next.ifPresent(this::next);
            }
        }
    }

    private void problem() {
        var lines = ReportText.of(report, standing.home(), false, false, window.symbols());
        add(Tone.BAD, lines.get(0).replaceFirst(" {2,}\\S+$", "") + "\n");
        lines.stream().skip(1).forEach(line -> add(Tone.PLAIN, line));
        body.addAll(differencesIn(differences, window.room(KEYS) - body.size(), window));
    }

    /** Cuts the comparison between two of its entries, whose listings are indented further. */
    static List<Line> differencesIn(List<String> differences, int room, Window window) {
        var lines = differences.stream().flatMap(line -> Line.of(Tone.PLAIN, line, window.width()).stream()).toList();
        if (lines.size() <= room || lines.isEmpty()) {
            return lines;
        }
        var end = Math.max(0, room - 1);
        while (end > 0 && (lines.get(end).text().startsWith("    ") || lines.get(end - 1).text().endsWith(":"))) {
            end--;
        }
        var more = Line.of(Tone.FAINT, "  Press r for more differences from the book.", window.width());
        return Stream.concat(lines.stream().limit(end), more.stream()).toList();
    }

    // ---- what is green ----

    private void wins() {
        if (standing.isFirstWin()) {
            banner("Your code works: it meets the first requirement!");
        }
        var steps = standing.newSteps();
        var green = new ArrayList<>(steps.stream().map(step -> "Step %d is green: %s".formatted(step.number(), step.title()))
            .toList());
        standing.newRequirements().stream().filter(mark -> !report.isGreen(mark.check().step()))
            .forEach(mark -> green.add(mark.words()));
        var most = standing.isFirstWin() ? 3 : 2;
        green.stream().limit(most).forEach(words -> add(Tone.GOOD, window.tick() + " " + words));
        if (green.size() > most) {
            add(Tone.GOOD, "%s and %d more".formatted(window.tick(), green.size() - most));
        }
        if (!green.isEmpty()) {
            body.add(Line.EMPTY);
        }
    }

    private void done(String afterwards) {
        banner("You have finished lab %s!".formatted(report.lab().lab()));
        var momentAt = body.size();
        standing.newSteps().stream().filter(step -> step.kind() == LabFile.Kind.stretch)
            .forEach(step -> add(Tone.GOOD, "%s Step %d is green: %s\n".formatted(window.tick(), step.number(), step.title())));
        add(Tone.STRONG, afterwards + "\n");
        standing.step().ifPresent(step -> add(Tone.PLAIN,
            "For another evening, try step %d: %s. Press s to read it.\n".formatted(step.number(), step.title())));
        if (report.checks().stream().anyMatch(check -> check.isReview() && check.status() == Status.FAILED)) {
            add(Tone.PLAIN, "The code review has a remark. Press r to read it.");
        }
        body.addAll(momentAt, moment());
    }

    /** Returns the moment that has passed. If the stock client has used the learner's own broker, its story fills the room. */
    private List<Line> moment() {
        var lines = new ArrayList<>(Line.of(Tone.GOOD, window.tick() + " " + report.lab().moment(), window.width()));
        var story = report.ofOwnMoment().stream().filter(any -> report.judge() instanceof OutsideRun)
            .flatMap(check -> check.output().stream()).flatMap(line -> Line.of(Tone.PLAIN, "  " + line, window.width()).stream())
            .toList();
        var room = Math.max(0, window.room(KEYS) - body.size() - lines.size() - 2);
        lines.addAll(story.subList(0, Math.min(room, story.size())));
        lines.addAll(Line.of(Tone.PLAIN, story.size() > room ? "  Press r for the rest.\n" : "  Press m to see it happen.\n",
            window.width()));
        return lines;
    }

    private void banner(String words) {
        body.addAll(window.banner(words));
        body.add(Line.EMPTY);
    }

    // ---- what is next ----

    private void next(CheckResult check) {
        standing.step().ifPresentOrElse(this::step,
            () -> add(Tone.STRONG, check.isOfEarlierLab() ? "An earlier lab" : "The moment"));
        var isListed = !check.isRandom() && !check.must().isEmpty() && !(report.judge() instanceof OutsideRun);
        var rule = standing.markOf(check).filter(mark -> isListed).map(mark -> "your code must " + mark.words());
        if (check.isRandom()) {
            add(Tone.STRONG, "Next:  your code must also pass random calls.\n");
        } else if (isFolded(check)) {
            add(Tone.STRONG, "Next:  work out the rule from the step, or press f to unfold it.\n");
        } else {
            add(Tone.STRONG, rule.map("Next:  "::concat).orElse("Next check:  " + check.title()) + ".\n");
        }
        if (standing.isFirstWin()) {
            add(Tone.PLAIN, "Press c to read on in the chapter, or Enter to see what is missing.\n");
            printed(check);
        } else if (check.status() == Status.TODO) {
            add(Tone.PLAIN, "  to write   " + check.message());
            add(Tone.PLAIN, "  open       " + check.where().stream().findFirst()
                .or(() -> standing.step().map(LabFile.Step::file)).orElse("") + "\n");
            add(Tone.PLAIN, "Press s to read the step, or c for the background in the chapter.\n");
            printed(check);
        } else {
            add(Tone.BAD, "Failing check:  " + check.name()
                + (rule.isPresent() && !check.breaksAnother() ? ": " + check.title() : ""));
            var failure = new Failure(check, report.judge() instanceof OutsideRun, window.width());
            var room = window.room(KEYS) - body.size();
            var compared = differencesIn(differences, room * 2 / 3, window);
            body.addAll(failure.in(room - compared.size()));
            body.addAll(compared);
            if (check.output().isEmpty()) {
                printed(check);
            }
        }
    }

    private boolean isFolded(CheckResult check) {
        return check.status() == Status.TODO && RequirementMark.isFolded(check, standing.home());
    }

    /** Shows what this check has printed. It may not reach the learner's line, so another check of its step can stand in. */
    private void printed(CheckResult check) {
        Stream.concat(Stream.of(check), report.ofStep(check.step()).stream())
            .filter(each -> !each.output().isEmpty() && !(report.judge() instanceof OutsideRun)).findFirst().ifPresent(each -> {
                var output = new ArrayList<>(each.output());
                if (each != check) {
                    output.add(0, "in " + (isFolded(each) ? "another check" : each.name()) + ":");
                }
                body.addAll(Failure.printed(output, window.width(), window.room(KEYS) - body.size()));
            });
    }

    private void step(LabFile.Step step) {
        var marks = standing.marks(step.number());
        var count = report.isInDoubt(step.number()) ? "the examples pass" : tally(marks);
        body.add(Line.between(Tone.PLAIN, "Step %d: %s".formatted(step.number(), step.title()), count, window.width()));
    }

    private String tally(List<RequirementMark> marks) {
        if (marks.isEmpty()) {
            return "";
        }
        var signs = marks.stream().map(mark -> mark(holds(mark))).collect(Collectors.joining(" "));
        return "%s  %d of %d".formatted(signs, marks.stream().filter(WatchScreen::holds).count(), marks.size());
    }

    private static boolean holds(RequirementMark mark) {
        return mark.state() == State.HOLDS;
    }

    private String mark(boolean isGreen) {
        return isGreen ? window.tick() : window.dot();
    }

    private void add(Tone tone, String text) {
        body.addAll(Line.of(tone, text, window.width()));
    }
}
