package brokerfromscratch.testkit.shell;

import brokerfromscratch.recording.Film;
import brokerfromscratch.testkit.story.ShellPage;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * The model that a lab's JShell commands direct by hand, and the film of the moves so far.
 *
 * @param <T> the model, such as three brokers
 */
public final class Moves<T> {
    private final String howToStart;
    private T model;                                        // null before the first start
    private Film film;

    /** @param howToStart the message for a command that is typed before the start */
    public Moves(String howToStart) {
        this.howToStart = howToStart;
    }

    /** Prints the help for a lab's commands, and then for those that all labs have. */
    public static void help(String ofLab) {
        System.out.print(ofLab);
        ShellCommands.help();
    }

    /** Begins again with a new model and an empty film. */
    public void start(T newModel) {
        model = newModel;
        film = new Film();
    }

    /** @throws IllegalStateException before the start */
    public T model() {
        if (model == null) {
            throw Slips.shorten(new IllegalStateException(howToStart));
        }
        return model;
    }

    /** Makes a move, and returns its result. A slip, such as a wrong number, shows only the line that was typed. */
    public <R> R call(Function<T, R> move) {
        try {
            return move.apply(model());
        } catch (RuntimeException e) {
            throw Slips.shorten(e);
        }
    }

    /** Does the same for a move without a result. */
    public void run(Consumer<T> move) {
        call(current -> {
            move.accept(current);
            return null;
        });
    }

    /** @throws IllegalStateException before the start */
    public Film film() {
        model();
        return film;
    }

    /** Shows all moves since the start in the browser. */
    public void replay() {
        ShellPage.show(film());
    }
}
