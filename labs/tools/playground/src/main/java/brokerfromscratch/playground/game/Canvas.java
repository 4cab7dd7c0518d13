package brokerfromscratch.playground.game;

import brokerfromscratch.recording.Markup;
import java.util.List;

/**
 * Writes the SVG of the shapes that all boards have. Their {@code looks} are classes of {@code scene.css}.
 *
 * <p>A <i>part</i> is a group of shapes with a key, by which the page finds it again in the next picture, and moves it. What is
 * drawn {@code inside} a part is placed from the part's corner.
 */
public record Canvas(Markup svg) {
    /** Returns a class to append to other looks, or an empty text if it does not apply. */
    public static String when(boolean applies, String look) {
        return applies ? " " + look : "";
    }

    /** Returns the complete SVG. The facts are its description for a screen reader. */
    public String picture(int width, int height, List<String> facts, Runnable inside) {
        svg.scene(width, height, String.join(". ", facts));
        inside.run();
        return svg.raw("</svg>").toString();
    }

    public void part(String key, String looks, Point corner, Runnable inside) {
        svg.part(key, looks, corner.x(), corner.y()).raw(">");
        inside.run();
        svg.raw("</g>");
    }

    /** Draws a part that moves in from {@code source} when it first appears. */
    public void arrivingPart(String key, String looks, Point corner, Point source, Runnable inside) {
        svg.part(key, looks, corner.x(), corner.y()).add(" data-from='%s'>", source.toString());
        inside.run();
        svg.raw("</g>");
    }

    /** Draws the background of a part that has the size of this box. */
    public void card(String looks, Box box) {
        svg.add("<rect class='%s' width='%d' height='%d' rx='9'/>", looks, box.width(), box.height());
    }

    /** Draws the background of a record that has the size of this box. */
    public void cell(Box box) {
        svg.add("<rect class='cell' width='%d' height='%d' rx='5'/>", box.width(), box.height());
    }

    /** Draws an empty place for a record. */
    public void slot(Box box) {
        svg.add("<rect class='slot' x='%d' y='%d' width='%d' height='%d' rx='5'/>", box.x(), box.y(), box.width(), box.height());
    }

    public void text(String looks, Point baseline, String words) {
        svg.add("<text class='%s' x='%d' y='%d'>%s</text>", looks, baseline.x(), baseline.y(), words);
    }

    public void path(String outline) {
        svg.add("<path d='%s'/>", outline);
    }

    public void path(String looks, String outline) {
        svg.add("<path class='%s' d='%s'/>", looks, outline);
    }
}
