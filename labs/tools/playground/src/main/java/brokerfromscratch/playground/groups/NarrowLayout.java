package brokerfromscratch.playground.groups;

import brokerfromscratch.playground.game.Box;
import brokerfromscratch.playground.game.Point;

/**
 * The layout for a phone, a recording, or paper, with room for this many partitions and consumers.
 *
 * <pre>
 *   key key key key
 *   partition
 *   partition
 *   consumer consumer
 *   processed: a1 c1 a2
 * </pre>
 */
record NarrowLayout(int partitions, int consumers) implements GroupLayout {
    private static final int WIDTH = 360;
    private static final int MARGIN = 2;
    private static final int KEY_HEIGHT = 28;
    private static final int PARTITIONS_TOP = 32;
    private static final int HEADING_HEIGHT = 20;
    private static final int CONSUMER_HEIGHT = 60;
    private static final int RESULTS_HEIGHT = 27;

    @Override
    public int width() {
        return WIDTH;
    }

    @Override
    public int height() {
        return consumer(1).bottom() + RESULTS_HEIGHT;
    }

    @Override
    public Box key(int key) {
        return inRow(key, Reading.KEYS.size(), 1, KEY_HEIGHT);
    }

    @Override
    public Box partition(int partition) {
        var height = partitions < GroupSetup.MOST_PARTITIONS ? 70 : 63;
        return new Box(MARGIN, PARTITIONS_TOP + partition * (height + MARGIN), WIDTH - 2 * MARGIN, height);
    }

    @Override
    public Box consumer(int id) {
        return inRow(id - 1, consumers, partition(partitions - 1).bottom() + HEADING_HEIGHT, CONSUMER_HEIGHT);
    }

    @Override
    public Point heading(Box firstCard) {
        return firstCard.corner().plus(2, -6);
    }

    @Override
    public int damageNamed() {
        return 2;
    }

    /** Returns one of {@code count} cards that share the width of the picture. */
    private static Box inRow(int index, int count, int top, int height) {
        var pitch = WIDTH / count;
        return new Box(MARGIN + index * pitch, top, pitch - 2 * MARGIN, height);
    }
}
