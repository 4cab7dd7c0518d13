package brokerfromscratch.lab.learner;

import brokerfromscratch.lab.Terminal;
import brokerfromscratch.lab.screen.Assignment;
import brokerfromscratch.lab.screen.Findings;
import brokerfromscratch.lab.screen.Findings.Stage;
import brokerfromscratch.lab.screen.FullScreen;
import brokerfromscratch.lab.screen.Line;
import brokerfromscratch.lab.screen.Page;
import brokerfromscratch.lab.screen.Window;
import java.time.LocalDateTime;
import java.util.List;
import java.util.Optional;

/**
 * The state of {@code lab watch}. One thread calls all methods, and three rules hold:
 *
 * <ol>
 * <li>A save replaces all findings with empty ones.
 * <li>Findings about any other save than the latest are dropped.
 * <li>No message is stored. The view computes each one from the findings whenever the screen is drawn.
 * </ol>
 */
final class WatchState {
    /** What the session has to do after a key. */
    enum Effect { NONE, GO_ON, PLAY_MOMENT, QUIT }

    /** What the last key has asked for and not got. It lasts until the next key or save. */
    private enum Request { NONE, NEXT_ASKED, REFUSED }

    private final WatchView view;
    private Findings latest;
    private Optional<Page> page = Optional.empty();         // covers the main screen
    private Request request = Request.NONE;
    private int refusedKey;

    WatchState(WatchView view, Assignment assignmentOrNull) {
        this.view = view;
        latest = Findings.of(new Findings.Save(0, List.of()), assignmentOrNull);
    }

    Findings latest() {
        return latest;
    }

    boolean isLatest(Findings.Save save) {
        return save.equals(latest.save());
    }

    List<Line> lines(Window window, LocalDateTime now) {
        var status = status(now);
        return page.map(open -> open.lines(window, status)).orElseGet(() -> view.lines(latest, status, window));
    }

    String status(LocalDateTime now) {
        var usual = view.status(latest, now);
        return switch (request) {
            case NONE -> usual;
            case NEXT_ASKED -> latest.stage() == Stage.TESTING ? "Going on if your code passes ..." : "One moment ...";
            case REFUSED -> view.refusal(refusedKey, latest, now).orElse(usual);
        };
    }

    // ---- saves and results ----

    /** @param news what {@code lab start} has printed, if it wrote the files */
    void saved(List<Terminal.Said> news) {
        latest = latest.ofNextSave(news);
        page = page.filter(Page::outlastsSave);
        request = Request.NONE;
    }

    void found(Findings findings) {
        if (isLatest(findings.save())) {
            page = view.advance(latest, findings, page);
            latest = findings;
        }
    }

    /** The key n is about to change the files, so their results no longer hold. */
    void moveBegins() {
        saved(List.of());
        latest = latest.at(Stage.MOVING);
    }

    void moveRefused() {
        refuse('n');
    }

    private Effect refuse(int key) {
        request = Request.REFUSED;
        refusedKey = key;
        return Effect.NONE;
    }

    // ---- keys ----

    Effect press(int key, Window window) {
        request = Request.NONE;
        return switch (key) {
            case FullScreen.CTRL_C -> Effect.QUIT;
            case 'q' -> page.isEmpty() ? Effect.QUIT : back();
            case '\r', '\n', FullScreen.ESCAPE -> back();
            case 'n' -> next();
            case 'm' -> view.offersMoment(latest) ? Effect.PLAY_MOMENT : refuse(key);
            default -> read(key, window);
        };
    }

    private Effect back() {
        page = Optional.empty();
        return Effect.NONE;
    }

    /** The project decides, and not the findings, because {@code lab check} in another terminal may have opened the way. */
    private Effect next() {
        if (latest.stage() == Stage.MOVING) {
            return Effect.NONE;
        }
        request = Request.NEXT_ASKED;
        return Effect.GO_ON;
    }

    private Effect read(int key, Window window) {
        var opened = view.pageFor(key, latest, page, window);
        page = opened.or(() -> page.map(open -> open.after(key, window)));
        return opened.isPresent() ? Effect.NONE : refuse(key);
    }

    void show(Page opened) {
        page = Optional.of(opened);
    }

    /** Replaces the open page if it is of the same kind. */
    void refresh(Page newer) {
        page = page.map(open -> open.kind() == newer.kind() ? newer : open);
    }
}
