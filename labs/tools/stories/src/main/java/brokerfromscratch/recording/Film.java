package brokerfromscratch.recording;

import brokerfromscratch.recording.Recording.Run;
import brokerfromscratch.recording.Recording.Step;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Makes a recording of a run for which nobody has written sentences: a failed check, or moves in JShell. Each sentence is the
 * event, and what has changed in the scene.
 */
public final class Film {
    private static final int MOST_STEPS = 150;
    private static final int STEPS_AFTER_BREAK = 30;

    private record Moment(String sentence, Scene scene) {}

    private final List<Moment> moments = new ArrayList<>();
    private int broken = -1;                               // the first moment with a broken promise
    private boolean isShortened;

    /**
     * Adds a step. Of a long run, only the last steps are kept, or those around the first broken promise.
     *
     * @param event what was done, as a sentence; empty if only time has passed
     */
    public void add(String event, Scene scene) {
        var changes = moments.isEmpty() ? "" : scene.changesSince(moments.get(moments.size() - 1).scene());
        keep(new Moment((event + " " + changes).strip(), scene), scene.isBroken());
    }

    /** Adds a step at which something goes wrong that the scene cannot show. */
    public void addTrouble(String sentence, Scene scene) {
        keep(new Moment(sentence, scene), true);
    }

    private void keep(Moment moment, boolean isBroken) {
        if (broken >= 0 && moments.size() > broken + STEPS_AFTER_BREAK) {
            isShortened = true;
            return;
        }
        if (broken < 0 && moments.size() == MOST_STEPS) {
            moments.remove(0);
            isShortened = true;
        }
        if (broken < 0 && isBroken) {
            broken = moments.size();
        }
        moments.add(moment);
    }

    /** Adds a last step with the failure of the run, unless an earlier step shows it. */
    public void end(String failure) {
        if (broken < 0) {
            addTrouble(failure, moments.get(moments.size() - 1).scene());
        }
    }

    public boolean isEmpty() {
        return moments.isEmpty();
    }

    /** Returns the step at which a promise was broken, or else the last one. */
    public int decisiveStep() {
        return broken >= 0 ? broken : moments.size() - 1;
    }

    public Recording recording(String title) {
        var scenes = moments.stream().map(Moment::scene).toList();
        var steps = IntStream.range(0, moments.size()).mapToObj(step -> new Step(scenes.get(step).among(scenes),
            moments.get(step).sentence(), List.of(), step == decisiveStep() || step == decisiveStep() - 1)).toList();
        return new Recording(isShortened ? title + " (a part of a long run)" : title, new Run("", steps));
    }
}
