package brokerfromscratch.playground.game;

/** A rectangle in a picture, given by its top left corner and its size. */
public record Box(int x, int y, int width, int height) {
    public Point corner() {
        return new Point(x, y);
    }

    public Point centre() {
        return new Point(x + width / 2, y + height / 2);
    }

    public int right() {
        return x + width;
    }

    public int bottom() {
        return y + height;
    }

    /** Returns a box of this size around another centre. */
    public Box centredOn(Point centre) {
        return new Box(centre.x() - width / 2, centre.y() - height / 2, width, height);
    }
}
