package brokerfromscratch.lab.learner;

import brokerfromscratch.lab.course.CourseLab;
import brokerfromscratch.lab.course.LearnerContext;
import brokerfromscratch.lab.tasks.Mishap;
import brokerfromscratch.lab.tasks.ProjectCheck;
import brokerfromscratch.lab.tasks.TaskRoute;
import java.util.Optional;

/** Notices what Git, or {@code lab start} in another terminal, does to the small broker while {@code lab watch} runs. */
final class WatchedProject {
    /** Both write one file after the other, so the project doesn't fit its record for a moment. */
    private static final long SETTLE_MS = 500;

    private final LearnerContext context;
    private final CourseLab lab;
    private final Optional<TaskRoute> route;        // empty unless the learner goes task by task
    private final Optional<Integer> firstLab;

    WatchedProject(LearnerContext context, CourseLab lab, Optional<TaskRoute> route) {
        this.context = context;
        this.lab = lab;
        this.route = route;
        firstLab = labOfProject();
    }

    /** Takes over what a pull may have brought. Returns what the learner has to sort out before anything is tested. */
    Optional<Mishap> look() {
        if (route.isEmpty()) {
            return Optional.empty();
        }
        if (ProjectCheck.before(lab, context).isPresent()) {
            letSettle();
        }
        TaskRoute.followProject(context);
        return ProjectCheck.before(lab, context);
    }

    private static void letSettle() {
        try {
            Thread.sleep(SETTLE_MS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();     // the learner has left
        }
    }

    boolean hasChangedLab() {
        return !labOfProject().equals(firstLab) && ProjectCheck.before(lab, context).isEmpty();
    }

    private Optional<Integer> labOfProject() {
        return route.map(each -> each.here().lab());
    }
}
