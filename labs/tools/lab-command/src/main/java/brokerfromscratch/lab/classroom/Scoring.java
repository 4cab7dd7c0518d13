package brokerfromscratch.lab.classroom;

import brokerfromscratch.lab.Terminal;
import brokerfromscratch.lab.classroom.collecting.Submission;
import brokerfromscratch.lab.classroom.deciding.Book;
import brokerfromscratch.lab.classroom.deciding.Choice;
import brokerfromscratch.lab.classroom.deciding.Counting;
import brokerfromscratch.lab.classroom.running.ExtraChecks;
import brokerfromscratch.lab.classroom.running.LabScorer;
import brokerfromscratch.lab.classroom.running.SubmissionRunner;
import brokerfromscratch.lab.course.CourseLab;
import brokerfromscratch.lab.course.OwnBrokerLab;
import java.io.IOException;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Prepares the scoring of each lab in which a run has something to test. */
final class Scoring {
    private final ExtraChecks extra;
    private final Map<CourseLab, Counting> counting = new LinkedHashMap<>();

    /** @param tasks {@code --tasks} or {@code --no-tasks} */
    Scoring(Choice tasks, ExtraChecks extra, Book book, List<Submission> submissions) {
        this.extra = extra;
        var byLab = submissions.stream().filter(each -> each.rejection() == null)
            .collect(Collectors.groupingBy(Submission::lab, LinkedHashMap::new, Collectors.toList()));
        byLab.forEach((lab, projects) -> counting.put(lab, lab instanceof OwnBrokerLab
            ? Counting.choose(tasks, !extra.of(lab).isEmpty(), book.optionsOf(lab.folder()).counting(), projects)
            : Counting.CHECKS));
    }

    /** Returns what counts, by the lab's name. */
    Map<String, Counting> byLab() {
        return counting.keySet().stream().collect(Collectors.toMap(CourseLab::folder, counting::get));
    }

    Map<CourseLab, LabScorer> scorers(SubmissionRunner runner, Terminal terminal) throws IOException {
        var scorers = new HashMap<CourseLab, LabScorer>();
        for (var lab : counting.keySet()) {
            var hasExtra = !extra.of(lab).isEmpty();
            if (lab instanceof OwnBrokerLab own && counting.get(lab) == Counting.TASKS) {
                scorers.put(lab, LabScorer.ofTasks(own, runner));
                terminal.say("Lab %s is graded by its tasks, so %s checks don't run.", lab.folder(), hasExtra ? "your" : "its");
            } else {
                scorers.put(lab, LabScorer.of(lab, extra.of(lab), runner));
                terminal.say("Lab %s has %d points%s.", lab.folder(), scorers.get(lab).plan().size(),
                    hasExtra ? ", with your checks" : "");
            }
        }
        return scorers;
    }
}
