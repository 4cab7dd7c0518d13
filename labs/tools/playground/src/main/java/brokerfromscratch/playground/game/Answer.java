package brokerfromscratch.playground.game;

import brokerfromscratch.playground.game.Board.Offer;
import brokerfromscratch.playground.game.Board.Thing;
import brokerfromscratch.playground.game.Board.Verdict;
import brokerfromscratch.playground.game.Challenge.Change;
import brokerfromscratch.playground.game.Challenge.Setting;
import brokerfromscratch.playground.game.Game.Step;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Writes all that the page shows of a game. The type {@code Answer} in {@code answer.js} describes the fields.
 *
 * @param mine names the reader's code in the brokers, or is empty
 */
public record Answer(Game game, String mine) {
    private static final int STEPS_LISTED = 40;

    public Answer(Game game) {
        this(game, "");
    }

    public static String error(String why) {
        return new Json().put("error", why).toString();
    }

    /** Returns the answer. With a film, it has the pictures of the last steps, so that the page can play them again. */
    public String json(boolean withFilm) {
        var last = game.history().size() - 1;
        var isNews = game.now() == game.history().get(last);
        var frame = isNews ? frameAt(last) : frame(game.now(), game.history().get(last));
        var film = withFilm ? listedSteps().mapToObj(this::frameAt).toList() : List.<Json>of();
        var controls = game.board().controls();
        return frame
            .put("address", game.address().toString())
            .put("hash", game.board().hash())
            .put("mine", mine)
            .put("isNews", isNews)
            .put("isQuiet", game.isQuiet())
            .put("undo", undo())
            .put("limit", limit())
            .put("buttons", controls.buttons().stream().map(this::offer).toList())
            .put("things", controls.things().stream().map(this::thing).toList())
            .put("prompt", controls.prompt())
            .put("isGuided", controls.isGuided())
            .put("setup", game.board().setup())
            .put("settings", game.challenge().settings().stream().map(this::setting).toList())
            .put("verdict", game.verdict().map(this::verdict).orElse(null))
            .put("history", listedSteps().mapToObj(game.history()::get).map(this::line).toList())
            .put("film", film)
            .toString();
    }

    /** Returns the indexes of the last steps in the history. */
    private IntStream listedSteps() {
        return IntStream.range(Math.max(0, game.history().size() - STEPS_LISTED), game.history().size());
    }

    private Json frameAt(int index) {
        return frame(game.history().get(index), game.history().get(Math.max(0, index - 1)));
    }

    private static Json frame(Step step, Step before) {
        return new Json().put("picture", step.scene().svg(before.scene()))
            .put("widePicture", step.scene().wideSvg(before.scene())).put("sentence", step.sentence())
            .put("isMajor", step.isMajor()).put("ms", step.atMs());
    }

    private Json line(Step step) {
        return new Json().put("sentence", step.sentence()).put("ms", step.atMs())
            .put("address", game.address(step.moves(), step.steps()).toString());
    }

    /** Returns the address of the moment before the last move, or null. */
    private String undo() {
        var moves = game.address().moves();
        var last = moves.size() - 1;
        while (last >= 0 && Game.isTime(moves.get(last))) {
            last--;
        }
        return moves.isEmpty() ? null : game.address(Math.max(0, last), 0).toString();
    }

    private String limit() {
        return game.isOver() ? "A game ends after " + Game.MOST_MOVES + " moves or " + Game.LONGEST_MS / 60_000
            + " minutes on its clock. Undo a move, or start again." : "";
    }

    private Json thing(Thing thing) {
        return new Json().put("key", thing.key()).put("name", thing.name())
            .put("offers", thing.offers().stream().map(this::offer).toList());
    }

    private Json offer(Offer offer) {
        return new Json().put("label", offer.label()).put("effect", offer.effect()).put("move", offer.move())
            .put("isPossible", game.isPossible(offer.move())).put("isRepair", offer.isRepair());
    }

    private Json setting(Setting setting) {
        var chosen = game.address().settings().get(setting.key());
        return new Json().put("name", setting.name()).put("meaning", setting.meaning()).put("choices", setting.choices().stream()
            .map(value -> replay(value, setting.key(), value).put("isChosen", value.equals(chosen))).toList());
    }

    /** Offers the same moves with another setting, and with enough time for their effects. */
    private Json replay(String label, String key, String value) {
        return new Json().put("label", label).put("address", game.address().with(key, value) + (game.isQuiet() ? "" : ",wait"));
    }

    private Json verdict(Verdict verdict) {
        if (!game.challenge().hasGoal()) {
            return verdict(verdict, "missed", "");
        }
        var change = game.challenge().change().orElseThrow();
        if (!game.hasUsualSettings()) {
            return verdictWithOtherSettings(verdict, change);
        }
        if (!game.isWon()) {
            return verdict(verdict, "missed", "Not yet.");
        }
        return verdict(verdict, "won", "You did it.")
            .put("replay", replay("Same moves with " + change.label(), change.key(), change.value()));
    }

    private Json verdictWithOtherSettings(Verdict verdict, Change suggested) {
        var suggestedSettings = Address.of(game.challenge()).with(suggested.key(), suggested.value()).settings();
        var settings = suggestedSettings.equals(game.address().settings()) ? suggested.label() : "other settings";
        if (game.isWon()) {
            return verdict(verdict, "other", "With " + settings + ", these moves reach the goal.");
        }
        return verdict(verdict, "changed", "With " + settings + ", these moves miss the goal.");
    }

    private Json verdict(Verdict verdict, String kind, String usualTitle) {
        return new Json().put("kind", kind).put("title", verdict.title().isEmpty() ? usualTitle : verdict.title())
            .put("text", momentOfWin() + verdict.text()).put("inKafka", verdict.inKafka());
    }

    /** Returns "At 30 s: " if the reader has made a move since the win, because the verdict describes that earlier moment. */
    private String momentOfWin() {
        if (!game.isWon()) {
            return "";
        }
        var win = game.history().get(game.wonAt());
        var hasOnlyWaited = game.address().moves().stream().skip(win.moves()).allMatch(Game::isTime);
        return hasOnlyWaited ? "" : "At " + win.atMs() / 1000 + " s: ";
    }
}
