package brokerfromscratch.testkit.story;

import java.util.AbstractList;
import java.util.List;
import java.util.RandomAccess;
import java.util.function.BiConsumer;

/** Reports each step when the interpreter reads it, so that a trace shows which events belong to which step. */
final class RecordedSteps<S> extends AbstractList<S> implements RandomAccess {
    private final List<S> steps;
    private final BiConsumer<Integer, S> listener;
    private int recorded;

    /** @param listener receives each step once, with its number, starting with 1 */
    RecordedSteps(List<S> steps, BiConsumer<Integer, S> listener) {
        this.steps = steps;
        this.listener = listener;
    }

    @Override
    public S get(int index) {
        var step = steps.get(index);
        if (index == recorded) {
            recorded++;
            listener.accept(recorded, step);
        }
        return step;
    }

    @Override
    public int size() {
        return steps.size();
    }
}
