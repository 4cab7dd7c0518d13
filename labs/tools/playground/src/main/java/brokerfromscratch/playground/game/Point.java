package brokerfromscratch.playground.game;

/** A place in a picture. As in SVG, {@code y} grows downwards. */
public record Point(int x, int y) {
    public static final Point ORIGIN = new Point(0, 0);

    public Point plus(int right, int down) {
        return new Point(x + right, y + down);
    }

    /** Returns "x y", as in an SVG path. */
    @Override
    public String toString() {
        return x + " " + y;
    }
}
