package brokerfromscratch.playground;

import brokerfromscratch.playground.Controls.Button;
import brokerfromscratch.playground.Game.Step;
import brokerfromscratch.playground.Setup.Option;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Writes all that the page shows of a game. The type {@code Answer} in {@code playground.js} describes the fields. */
record Answer(Game game) {
    private static final int STEPS_LISTED = 40;

    /** @param withFilm true to add the pictures of the last steps, so that the page can play them again */
    String json(boolean withFilm) {
        var history = game.history();
        var last = history.size() - 1;
        var before = history.get(game.now() == history.get(last) ? Math.max(0, last - 1) : last);
        return frame(game.now(), before).put("address", game.address().toString()).put("hash", game.hash())
            .put("isNews", game.now() == history.get(last)).put("isQuiet", game.isQuiet())
            .put("undo", undo()).put("limit", limit())
            .put("main", mainButton()).put("groups", isGuided() ? List.of() : groups()).put("isGuided", isGuided())
            .put("setup", isGuided() ? "" : game.scene().setup().inWords())
            .put("settings", Stream.of(Option.values()).map(this::setting).toList()).put("verdict", verdict())
            .put("history", history.subList(Math.max(0, last + 1 - STEPS_LISTED), last + 1).stream().map(this::line).toList())
            .put("film", IntStream.rangeClosed(Math.max(0, last + 1 - STEPS_LISTED), withFilm ? last : -1)
                .mapToObj(step -> frame(history.get(step), history.get(Math.max(0, step - 1)))).toList()).toString();
    }

    private static Json frame(Step step, Step before) {
        return new Json().put("picture", step.scene().svg(before.scene())).put("sentence", step.news().sentence())
            .put("isMajor", step.news().isMajor()).put("ms", step.atMs());
    }

    private Json line(Step step) {
        return new Json().put("sentence", step.news().sentence()).put("ms", step.atMs())
            .put("address", game.address(step.moves(), step.steps()).toString());
    }

    /** Returns the address of the moment before the last move, or null. */
    private String undo() {
        var moves = game.address().moves();
        var last = moves.size() - 1;
        while (last >= 0 && moves.get(last).isTime()) {
            last--;
        }
        return moves.isEmpty() ? null : game.address(Math.max(0, last), 0).toString();
    }

    private String limit() {
        return game.isOver() ? "A game ends after " + Game.MOST_MOVES + " moves or " + Game.LONGEST_MS / 60_000
            + " minutes on its clock. Undo a move, or start again." : "";
    }

    private boolean isGuided() {
        return !game.challenge().rules().guide().isEmpty();
    }

    /** A guide offers its next move when the last one has had all its effects. After the guide, there is none. */
    private Json mainButton() {
        var guide = game.challenge().rules().guide();
        var next = game.made().size() - (game.isQuiet() ? 0 : 1);
        if (guide.isEmpty()) {
            var label = game.scene().writes().records() < Readings.MOST ? "Send a record" : "No letters are left";
            return button(new Button(label, label, Move.SEND))
                .put("prompt", game.challenge().isReached() == Challenges.WRITES_STOP && game.wonAt() < 0
                    ? "The seconds count while a record waits." : "");
        }
        if (next >= guide.size() || game.wonAt() >= 0) {
            return null;
        }
        var prompt = guide.get(next);
        return new Json().put("label", prompt.label()).put("name", prompt.label()).put("move", prompt.move())
            .put("isPossible", game.isQuiet()).put("prompt", game.isQuiet() ? prompt.before() : prompt.after());
    }

    private List<Json> groups() {
        return Controls.of(game.challenge().rules(), game.scene()).stream().map(group -> new Json().put("title", group.title())
            .put("isColumn", group.isColumn()).put("buttons", group.buttons().stream().map(this::button).toList())).toList();
    }

    private Json button(Button button) {
        var kind = button.move().kind();
        return new Json().put("label", button.label()).put("name", button.name()).put("move", button.move().toString())
            .put("isPossible", game.isPossible(button.move())).put("isRepair", kind.fault() != kind);
    }

    private Json setting(Option option) {
        var setup = game.scene().setup();
        return new Json().put("name", option.inKafka).put("meaning", option.meaning).put("choices", option.choices.stream()
            .map(value -> new Json().put("label", value).put("isChosen", value.equals(setup.get(option)))
                .put("address", replay(setup.with(option, value)))).toList());
    }

    /** Returns the address of the same moves with other settings, and with enough time for their effects. */
    private String replay(Setup setup) {
        var address = game.address().with(setup).toString();
        return game.isQuiet() ? address : address + ",wait";
    }

    /** Returns null while there is nothing to say. */
    private Json verdict() {
        var challenge = game.challenge();
        var setup = game.scene().setup();
        var isWon = game.wonAt() >= 0;
        if (setup.equals(challenge.setup())) {
            return !isWon ? null : verdict("won", "You did it.", challenge.lesson()).put("replay", challenge.change()
                .map(change -> new Json().put("label", "Same moves with " + change.label())
                    .put("address", replay(setup.with(change.option(), change.value())))).orElse(null));
        }
        if (isWon) {
            return verdict("other", "The goal is reached, but with other settings.", "");
        }
        return challenge.change().filter(change -> game.isQuiet() && !game.made().isEmpty())
            .filter(change -> setup.equals(challenge.setup().with(change.option(), change.value())))
            .map(change -> verdict("changed", "With " + change.label() + ", these moves miss the goal.", change.effect()))
            .orElse(null);
    }

    private static Json verdict(String kind, String title, String text) {
        return new Json().put("kind", kind).put("title", title).put("text", text);
    }
}
