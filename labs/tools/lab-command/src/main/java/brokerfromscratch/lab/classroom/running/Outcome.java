package brokerfromscratch.lab.classroom.running;

import brokerfromscratch.lab.check.CheckResult;
import brokerfromscratch.lab.check.Problem;
import brokerfromscratch.lab.check.Status;
import brokerfromscratch.lab.classroom.common.TextFiles;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * What the checks have found in some sources.
 *
 * @param problem    why no check could run; null if they ran
 * @param checks     the requirements and the moment, in order
 * @param isDoubtful true if the moment has failed while the computer was busy
 */
record Outcome(String problem, List<Check> checks, boolean isDoubtful) {
    private static final int LONGEST_PART = 300;

    /** @param step 0 for the moment */
    record Check(String name, int step, String title, Status status, boolean wasSkipped, String failure) {
        /** For a learner, a skipped check counts as passed, so that it blocks nobody. But it has shown no work. */
        static Check of(CheckResult result) {
            var status = result.wasSkipped() ? Status.FAILED : result.status();
            return new Check(result.name(), result.step(), result.title(), status, result.wasSkipped(),
                status == Status.PASSED ? "" : inWords(result));
        }

        private static String inWords(CheckResult check) {
            var where = check.isMoment() ? "The moment" : "Step " + check.step();
            if (check.status() == Status.TODO) {
                return where + " is not written yet.";
            }
            var compared = check.expected() == null ? ""
                : ": expected %s, got %s".formatted(cut(check.expected()), cut(check.got()));
            var found = check.status() == Status.NOT_RUN ? "it was not run" : cut(check.message()) + compared;
            return "%s, \"%s\": %s. %s".formatted(where, check.title(), found.replaceFirst("\\.$", ""), cut(check.suspicion()))
                .strip();
        }
    }

    static Outcome of(List<CheckResult> results) {
        var checks = results.stream().filter(result -> !result.isReview()).map(Check::of).toList();
        return new Outcome(null, checks, results.stream().anyMatch(CheckResult::isDoubtful));
    }

    static Outcome of(Problem problem) {
        var heading = switch (problem.kind()) {
            case DOES_NOT_COMPILE -> "It does not compile: ";
            case CHECKS_DO_NOT_COMPILE -> "The checks do not compile: ";
            case FILE_MISSING, WRONG_PACKAGE, MEMBER_CHANGED, NOT_YOURS, CANNOT_BEGIN, FILE_UNREADABLE -> "No check could run: ";
        };
        return stopped(heading + problem.lines().stream().map(Outcome::cut).filter(line -> !line.equals("^"))
            .collect(Collectors.joining(" | ")));
    }

    static Outcome stopped(String why) {
        return new Outcome(why, List.of(), false);
    }

    boolean passed(String name) {
        return checks.stream().anyMatch(check -> check.name.equals(name) && check.status == Status.PASSED);
    }

    /**
     * Returns this outcome with nothing but its verdicts. The code could read the instructor's own checks while it ran, so any
     * message may quote them.
     *
     * @param plan  all checks, from a run without the submission
     * @param open  the outcome of a run that had only our checks, whose messages anybody may see
     * @param isOurs tests the name of a check
     */
    Outcome withMessagesOf(Outcome open, List<Check> plan, Predicate<String> isOurs) {
        var shown = new ArrayList<Check>();
        for (var planned : plan) {
            checks.stream().filter(check -> check.name.equals(planned.name)).findFirst().ifPresent(check -> {
                var where = planned.step == Grade.MOMENT ? "The moment" : "Step " + planned.step;
                var message = open.checks.stream().filter(same -> same.name.equals(planned.name) && isOurs.test(planned.name))
                    .map(Check::failure).filter(text -> !text.isEmpty()).findFirst().orElse(check.status == Status.TODO
                        ? where + " is not written yet." : "%s, \"%s\": it did not pass.".formatted(where, planned.title));
                shown.add(new Check(planned.name, planned.step, planned.title, check.status, check.wasSkipped,
                    check.status == Status.PASSED ? "" : message));
            });
        }
        return new Outcome(problem == null ? null
            : Objects.requireNonNullElse(open.problem, "Your instructor's checks can't run with it."), shown, isDoubtful);
    }

    private static String cut(String text) {
        return TextFiles.inOneLine(String.valueOf(text), LONGEST_PART);
    }
}
