package brokerfromscratch.playground.replication;

import brokerfromscratch.playground.game.Point;

/** The curve of a {@link Link}, with two control points. At its {@code spot}, the reader clicks it, and sees its messages. */
record Wire(Point start, Point first, Point second, Point end, Point spot) {
    private static final int TIP_LENGTH = 8;
    private static final int TIP_HALF_WIDTH = 5;

    static Wire curve(Point start, Point first, Point second, Point end) {
        return new Wire(start, first, second, end, start).withSpotAt(50);
    }

    /** Returns a straight wire downwards. */
    static Wire vertical(int x, int top, int bottom) {
        var third = (bottom - top) / 3;
        return curve(new Point(x, top), new Point(x, top + third), new Point(x, bottom - third), new Point(x, bottom));
    }

    /** Returns a wire that leaves to the right, and comes back further down. */
    static Wire arc(int x, int top, int bottom, int bulge) {
        return curve(new Point(x, top), new Point(x + bulge, top), new Point(x + bulge, bottom), new Point(x, bottom));
    }

    Wire withSpot(Point other) {
        return new Wire(start, first, second, end, other);
    }

    Wire withSpotAt(int percent) {
        return withSpot(new Point(bezier(percent, start.x(), first.x(), second.x(), end.x()),
            bezier(percent, start.y(), first.y(), second.y(), end.y())));
    }

    /** Returns one coordinate of a cubic Bézier curve, after {@code done} percent of it. */
    private static int bezier(int done, int a, int b, int c, int d) {
        var rest = 100 - done;
        return (rest * rest * (rest * a + 3 * done * b) + done * done * (3 * rest * c + done * d)) / 1_000_000;
    }

    Wire reversed() {
        return new Wire(end, second, first, start, spot);
    }

    boolean leadsDown() {
        return end.y() > start.y();
    }

    String path() {
        return "M" + start + "C" + first + " " + second + " " + end;
    }

    /** Returns the path of an arrow's head. Each wire ends horizontally or vertically. */
    String tip() {
        var right = Integer.signum(end.x() - second.x());
        var down = Integer.signum(end.y() - second.y());
        var base = end.plus(-TIP_LENGTH * right, -TIP_LENGTH * down);
        return "M" + end + "L" + base.plus(TIP_HALF_WIDTH * down, TIP_HALF_WIDTH * right)
            + " " + base.plus(-TIP_HALF_WIDTH * down, -TIP_HALF_WIDTH * right) + "z";
    }
}
