package brokerfromscratch.playground.groups;

import brokerfromscratch.playground.game.BoardScene;
import brokerfromscratch.playground.game.Box;
import brokerfromscratch.playground.game.Point;

/**
 * The layout for a laptop or a slide, with room for this many partitions and consumers.
 *
 * <pre>
 *   key ──▶ partition ──▶ consumer
 *   key ──▶ partition ──▶ consumer
 *   processed: a1 c1 a2
 * </pre>
 */
record WideLayout(int partitions, int consumers) implements GroupLayout {
    private static final Box KEY_COLUMN = new Box(2, 20, 96, 280);
    private static final Box PARTITION_COLUMN = new Box(146, 20, 356, 280);
    private static final Box CONSUMER_COLUMN = new Box(556, 20, 202, 280);
    private static final int KEY_HEIGHT = 36;
    private static final int CARD_HEIGHT = 82;
    private static final int GAP = 4;

    @Override
    public int width() {
        return BoardScene.WIDTH;
    }

    @Override
    public int height() {
        return BoardScene.HEIGHT;
    }

    @Override
    public Box key(int key) {
        return card(KEY_COLUMN, key, Reading.KEYS.size(), KEY_HEIGHT);
    }

    @Override
    public Box partition(int partition) {
        return card(PARTITION_COLUMN, partition, partitions, CARD_HEIGHT);
    }

    @Override
    public Box consumer(int id) {
        return card(CONSUMER_COLUMN, id - 1, consumers, CARD_HEIGHT);
    }

    @Override
    public Point heading(Box firstCard) {
        return new Point(firstCard.x() + 2, 13);
    }

    @Override
    public int damageNamed() {
        return 4;
    }

    /** Returns where a key's arrow ends at a partition. */
    Point inletOfPartition(int partition, int key) {
        return inlet(partition(partition), key, Reading.KEYS.size(), 8);
    }

    /** Returns where a partition's arrow ends at a consumer. */
    Point inletOfConsumer(int id, int partition) {
        return inlet(consumer(id), partition, partitions, 10);
    }

    /** Spreads {@code count} arrows around the middle of a card's left edge, so that they stay apart. */
    private static Point inlet(Box card, int index, int count, int pitch) {
        return new Point(card.x(), card.centre().y() + index * pitch - (count - 1) * pitch / 2);
    }

    /** Divides a column into {@code count} equal shares, and returns a card in the middle of one. */
    private static Box card(Box column, int index, int count, int largestHeight) {
        var height = Math.min(largestHeight, column.height() / count - GAP);
        var middle = column.y() + column.height() * (2 * index + 1) / (2 * count);
        return new Box(column.x(), middle - height / 2, column.width(), height);
    }
}
