package brokerfromscratch.lab.tasks;

import brokerfromscratch.lab.course.LabStart;
import brokerfromscratch.lab.course.LearnerContext;
import brokerfromscratch.lab.pieces.Piece;
import brokerfromscratch.lab.project.Stop;
import brokerfromscratch.lab.project.TaskState;
import brokerfromscratch.lab.rules.Verdict;
import java.io.IOException;

/**
 * Performs {@code lab start onAccepted}: the move forward, with a task as its limit. A whole class types it, so it changes no
 * source for somebody who is already there or further on.
 */
record CatchUp(LearnerContext context, Piece task) {
    void run(boolean withOurs) throws IOException {
        if (!isBehind()) {
            stay();
            return;
        }
        var bringsAnswersBack = context.course().ownBroker().pieces().tasks().stream()
            .anyMatch(each -> isEarlier(each) && context.progress().task(each).savedIn() != null);
        move(withOurs);
        if (bringsAnswersBack && isBehind()) {
            move(withOurs);                         // those answers can be tested only now
        }
    }

    private boolean isBehind() {
        var passed = Passed.of(context);
        var project = passed.project();
        var here = project.position().step();
        if (!here.equals(Stop.of(task))) {
            return here.comesBefore(Stop.of(task));
        }
        if (project.isIncomplete()) {
            return true;
        }
        var pending = passed.pending();
        return pending.contains(task) && pending.stream().anyMatch(this::isEarlier);
    }

    private boolean isEarlier(Piece other) {
        return other.lab() == task.lab() ? other.number() < task.number() : other.lab() < task.lab();
    }

    private void move(boolean withOurs) throws IOException {
        new TaskStart(context, StartRequest.ofTask(task, withOurs)).run(LearnerContext.type("start", name()));
    }

    private void stay() {
        var passed = Passed.of(context);
        var here = passed.project().position().step();
        new LabStart(context.course().ownBrokerLab(here.lab()), context).begin();
        context.terminal().say("You've already reached %s, so nothing has changed.", Verdict.titleOf(task));
        if (here.equals(Stop.of(task)) && passed.pending().contains(task)) {
            new TaskStartText(context, passed, here, task::equals).sayWhatToWrite();
            return;
        }
        if (passed.project().state(task) == TaskState.OURS) {
            context.terminal().say("It has our answer. To write your own: %s", LearnerContext.type("start --stub", name()));
        }
        NextStep.of(context).lines().forEach(context.terminal()::say);
    }

    private String name() {
        return task.task().typed();
    }
}
