package brokerfromscratch.lab.publish;

import brokerfromscratch.lab.course.Course;
import brokerfromscratch.lab.course.Progress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Tells where the course's solution was used in a lab, from the saved progress and from the sources themselves. */
final class SolutionUse {
    /** Shorter lines are the same in everybody's code. */
    private static final int SHORTEST_LINE = 20;

    private final LabSnapshot work;
    private final Progress progress;
    private final Map<String, String> written;

    SolutionUse(LabSnapshot work, Progress progress) {
        this.work = work;
        this.progress = progress;
        this.written = work.written();
    }

    /** False if the learner has not begun this step, or has left it as {@code lab start --step} has filled it in. */
    boolean isLearners(int step) {
        return work.lab().answerKey().isTheirs(step, written, wasGiven(step));
    }

    /** Returns a remark for the README, or nothing. Equal code is no reason for one, because a short step has few answers. */
    String ofStep(int step) {
        if (wasGiven(step)) {
            return "filled in with the course's solution" + (isLearners(step) ? ", and then changed" : "");
        }
        return progress.lab(work.lab().lab()).wasSolutionShown(step) ? "I have seen the course's solution" : "";
    }

    private boolean wasGiven(int step) {
        return progress.lab(work.lab().lab()).givenSteps().contains(step);
    }

    /** Returns sentences about Part VIII's project. Only its lines show whether {@code lab start --ours} has filled it in. */
    List<String> ofProject(Course course) {
        var sentences = new ArrayList<String>();
        var ours = work.lab().answerKey().free(Set.of()).flatMap(SolutionUse::lines).collect(Collectors.toSet());
        var all = written.values().stream().flatMap(SolutionUse::lines).toList();
        var same = all.stream().filter(ours::contains).count();
        if (same * 4 > all.size()) {
            sentences.add("%d%% of its longer lines are also in the course's solution.".formatted(100 * same / all.size()));
        }
        var shown = course.ownBrokerLabs().stream().filter(lab -> lab.exists() && lab.file().steps().stream()
            .anyMatch(step -> progress.lab(lab.lab()).wasSolutionShown(step.number()))).map(lab -> "lab " + lab.lab()).toList();
        if (!shown.isEmpty()) {
            sentences.add("I have seen the course's solution of steps in %s.".formatted(String.join(", ", shown)));
        }
        return sentences;
    }

    private static Stream<String> lines(String source) {
        return source.lines().filter(line -> !line.matches("(import|package) .*")).map(line -> line.replaceAll("\\s", ""))
            .filter(line -> line.length() >= SHORTEST_LINE);
    }
}
