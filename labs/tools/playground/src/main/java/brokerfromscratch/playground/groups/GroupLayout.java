package brokerfromscratch.playground.groups;

import brokerfromscratch.playground.game.BoardScene;

/**
 * Where the parts of a {@link GroupPicture} are. There is room for all that the rules allow, so nothing jumps during a game.
 *
 * <pre>
 *   wide:  key ──▶ partition ──▶ consumer        narrow:  key key key key
 *          key ──▶ partition ──▶ consumer                 partition
 *          processed: a1 c1 a2                            partition
 *                                                         consumer consumer
 *                                                         processed: a1 c1 a2
 * </pre>
 */
record GroupLayout(boolean isWide, int partitions, int consumers) {
    private static final int TOP = 20;                     // of the three columns
    private static final int COLUMN = 280;                 // their height

    record Box(int x, int y, int width, int height) {
        int right() {
            return x + width;
        }

        /** Returns the baseline of the first, second or third line of text, from the top of the box. */
        int line(int number) {
            return height / 2 + 4 + (number - 2) * (height * 2 / 7);
        }

        int middle() {
            return y + height / 2;
        }
    }

    int width() {
        return isWide ? BoardScene.WIDTH : 360;
    }

    int height() {
        return isWide ? BoardScene.HEIGHT : consumer(1).y + consumer(1).height + 27;
    }

    Box key(int key) {
        return isWide ? inColumn(2, 96, 36, key, Reading.KEYS.size()) : new Box(2 + key * 90, 1, 86, 28);
    }

    Box partition(int partition) {
        var height = partitions < GroupSetup.MOST_PARTITIONS ? 70 : 63;
        return isWide ? inColumn(146, 356, cardHeight(partitions), partition, partitions)
            : new Box(2, 32 + partition * (height + 2), 356, height);
    }

    Box consumer(int id) {
        var pitch = 360 / consumers;
        return isWide ? inColumn(556, 202, cardHeight(consumers), id - 1, consumers)
            : new Box(2 + (id - 1) * pitch, partition(partitions).y + 18, pitch - 4, 60);
    }

    private static int cardHeight(int count) {
        return Math.min(82, COLUMN / count - 4);
    }

    private static Box inColumn(int x, int width, int height, int index, int count) {
        return new Box(x, TOP + COLUMN * (2 * index + 1) / (2 * count) - height / 2, width, height);
    }
}
