package brokerfromscratch.lab.screen;

import brokerfromscratch.lab.screen.Line.Tone;
import java.util.List;

/**
 * A text that a key has opened, and that may be longer than the window.
 *
 * @param text     lines of any length
 * @param opensAt  the line of the text that is at the top at first
 * @param scrolled how many rows the reader has moved from there; negative for upwards
 */
public record Page(Kind kind, String title, List<String> text, int opensAt, int scrolled) {
    private static final String KEYS = "q back   Space more   arrows scroll   h hint   s step   c chapter   r report";

    /** Reading and hints stay open after a save. The other kinds are about one save. */
    public enum Kind { READING, HINTS, REPORT, MOMENT, NOT_MOVED }

    public Page(Kind kind, String title, List<String> text, int opensAt) {
        this(kind, title, List.copyOf(text), opensAt, 0);
    }

    public boolean outlastsSave() {
        return kind == Kind.READING || kind == Kind.HINTS;
    }

    /** Returns this page after a key, which may have scrolled it. */
    public Page after(int key, Window window) {
        return switch (key) {
            case FullScreen.DOWN, 'j' -> scrolledBy(1, window);
            case FullScreen.UP, 'k' -> scrolledBy(-1, window);
            case FullScreen.PAGE_DOWN, ' ' -> turned(1, window);
            case FullScreen.PAGE_UP, 'b' -> turned(-1, window);
            default -> this;
        };
    }

    Page scrolledBy(int rows, Window window) {
        var from = rows(text.subList(0, opensAt), window).size();
        var top = Math.max(0, Math.min(top(window) + rows, lastTop(window)));
        return new Page(kind, title, text, opensAt, top - from);
    }

    /** Moves by whole windows. One row stays visible. */
    Page turned(int pages, Window window) {
        return scrolledBy(pages * Math.max(1, window.room(KEYS) - 1), window);
    }

    public List<Line> lines(Window window, String status) {
        var rows = rows(text, window);
        var top = top(window);
        var place = place(top, window);
        var heading = Line.between(Tone.STRONG, title, place, window.width());
        return window.frame(heading, rows.subList(top, rows.size()), status, KEYS);
    }

    private String place(int top, Window window) {
        if (top < lastTop(window)) {
            return "more below";
        }
        return top > 0 ? "the end" : "";
    }

    private int top(Window window) {
        return Math.max(0, Math.min(rows(text.subList(0, opensAt), window).size() + scrolled, lastTop(window)));
    }

    private int lastTop(Window window) {
        return rows(text, window).size() - window.room(KEYS);
    }

    private static List<Line> rows(List<String> text, Window window) {
        return window.text(Tone.PLAIN, text);
    }
}
