package brokerfromscratch.lab.learner;

import brokerfromscratch.lab.LabException;
import brokerfromscratch.lab.Terminal;
import brokerfromscratch.lab.check.CheckJob;
import brokerfromscratch.lab.check.Snapshot;
import brokerfromscratch.lab.course.CourseLab;
import brokerfromscratch.lab.screen.Findings;
import brokerfromscratch.lab.screen.Findings.Stage;
import brokerfromscratch.lab.screen.FullScreen;
import brokerfromscratch.lab.screen.Window;
import brokerfromscratch.lab.tasks.TaskRoute;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

/**
 * Connects the state of {@code lab watch} to the files, the keys, the {@link SaveJudge} and the pipe. One thread calls
 * {@link #turn}. It does no slow work itself, and the other threads only add events to its queue.
 */
final class WatchSession implements AutoCloseable {
    private final Queue<Runnable> events = new ConcurrentLinkedQueue<>();
    private final MomentProcess moment = new MomentProcess();
    private final WatchedProject project;
    private final SaveJudge.Tools tools;
    private final Optional<WatchPipe> pipe;         // empty if a screen draws the state
    private final CheckJob watched;                 // for its folders
    private final WatchState state;
    private final SaveJudge judge;
    private Snapshot seen;
    private Ending ending;                          // null while the learner stays

    /** @param nextLab the lab that gets a new screen, or empty to end the command */
    record Ending(Optional<CourseLab> nextLab) {}

    WatchSession(WatchedProject project, SaveJudge.Tools tools, Optional<WatchPipe> pipe) throws IOException {
        this.project = project;
        this.tools = tools;
        this.pipe = pipe;
        var lab = project.lab();
        watched = project.job(lab);
        state = project.isTaskByTask() ? new WatchState(new TaskView(project.context(), lab.home()), project.assignment())
            : new WatchState(new StepView(project.context(), lab, watched), null);
        judge = new SaveJudge(project, tools, pipe.isPresent(), found -> events.add(() -> takeIn(found)));
    }

    WatchState state() {
        return state;
    }

    Optional<Ending> ending() {
        return Optional.ofNullable(ending);
    }

    /**
     * Looks at the files before it takes in results, so that no result is shown after its sources have changed. The key comes
     * last, so it acts on the latest save. Returns true if anything has happened.
     */
    boolean turn(int key, Window window) throws IOException {
        var isSaved = state.latest().stage() != Stage.MOVING && !Snapshot.of(watched).equals(seen);
        var needsVerdict = key == 'n' && project.isTaskByTask() && state.latest().stage() == Stage.NOT_JUDGED;
        if (isSaved || needsVerdict) {
            judgeFiles(List.of());
        }
        var hasEvents = false;
        while (!events.isEmpty()) {
            events.remove().run();
            hasEvents = true;
        }
        if (key != FullScreen.NONE) {
            perform(state.press(key, window), window);
        }
        return hasEvents || isSaved || key != FullScreen.NONE;
    }

    private void takeIn(Findings found) {
        pipe.filter(any -> state.isLatest(found.save())).ifPresent(each -> each.found(state.latest(), found));
        state.found(found);
    }

    /** @param news what {@code lab start} has printed, if it has just written them */
    void judgeFiles(List<Terminal.Said> news) {
        var before = seen;
        seen = Snapshot.of(watched);
        pipe.ifPresent(each -> each.saved(before == null ? System.currentTimeMillis() : seen.changedSince(before)));
        moment.close();                             // it runs the code of the save before
        state.saved(news);
        if (project.hasChangedPace()) {
            ending = new Ending(Optional.of(project.lab()));
        } else {
            judge.judge(state.latest());
        }
    }

    private void perform(WatchState.Effect effect, Window window) throws IOException {
        switch (effect) {
            case QUIT -> ending = new Ending(Optional.empty());
            case GO_ON -> askToGoOn();
            case PLAY_MOMENT -> playMoment(window);
            case NONE -> { }
        }
    }

    /** {@code lab moment} cannot start a program in another language, but the report has its moment. */
    private void playMoment(Window window) throws IOException {
        if (project.isInOtherLanguage()) {
            state.press('r', window);
            return;
        }
        var lab = project.lab();
        moment.start(lab, () -> events.add(() -> state.refresh(WatchPages.moment(lab, moment.printed()))));
        state.show(WatchPages.moment(lab, moment.printed()));
    }

    // ---- the key n ----

    /** Task by task, the question queues up after the quick tests, whose verdict it needs. A later save withdraws it. */
    private void askToGoOn() {
        if (!project.isTaskByTask()) {
            leaveFor(project.nextLab());
            return;
        }
        var asked = state.latest().save();
        tools.onTestThread(() -> {
            var answer = decide();
            events.add(() -> {
                if (state.isLatest(asked)) {
                    answer.run();
                }
            });
        });
    }

    private Runnable decide() {
        if (project.canGoOn()) {
            return this::beginMove;
        }
        var nextLab = project.nextLab();
        return () -> leaveFor(nextLab);
    }

    private void leaveFor(Optional<CourseLab> nextLab) {
        if (nextLab.isPresent()) {
            ending = new Ending(nextLab);
        } else {
            state.moveRefused();
        }
    }

    private void beginMove() {
        state.moveBegins();
        judge.cancel();
        tools.onTestThread(this::move);
    }

    private void move() {
        try {
            moment.close();
            judge.deleteResults();
            var news = WatchedProject.quietly(TaskRoute::goOnWithoutTests, project.context());
            var assignment = project.assignment();
            events.add(() -> {
                state.found(Findings.of(state.latest().save(), assignment));    // or the old task would reappear for a moment
                judgeFiles(news);
            });
        } catch (LabException refusal) {
            events.add(() -> {
                judgeFiles(List.of());
                state.show(WatchPages.notMoved(refusal.getMessage()));
            });
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() {
        judge.cancel();
        moment.close();
    }
}
