package brokerfromscratch.playground.groups;

import brokerfromscratch.playground.game.Box;
import brokerfromscratch.playground.game.Point;

/** Where the parts of a {@link GroupPicture} are. There is room for all that the rules allow, so nothing jumps during a game. */
sealed interface GroupLayout permits WideLayout, NarrowLayout {
    /** A partition shows this many records, the last ones. */
    int SLOTS = 7;
    int RECORD_WIDTH = 30;
    int RECORD_PITCH = 35;
    int STORED_HEIGHT = 32;                                // of a record with its offset
    int RECORD_HEIGHT = 20;                                // of one without
    int LETTER_WIDTH = 8;

    // the widths of the words to the left of a row of records
    int PARTITION_INDENT = 102;
    int BATCH_INDENT = 84;
    int RESULTS_INDENT = 82;

    /** The width of a card decides how long and how large its words are. */
    enum CardSize {
        SMALL, MEDIUM, LARGE;

        static CardSize of(Box card) {
            if (card.width() > 150) {
                return LARGE;
            }
            return card.width() > 100 ? MEDIUM : SMALL;
        }
    }

    int width();

    int height();

    Box key(int key);

    Box partition(int partition);

    Box consumer(int id);

    /** Returns the start of the heading above the column or row that begins with this card. */
    Point heading(Box firstCard);

    /** Returns how many records each list of damage has room for. */
    int damageNamed();

    /** Returns a place for a record, from the corner of a partition's card. */
    default Box slot(int slot) {
        var top = partition(0).height() / 2 - STORED_HEIGHT / 2;
        return new Box(PARTITION_INDENT + slot * RECORD_PITCH, top, RECORD_WIDTH, STORED_HEIGHT);
    }

    default Box stored(int partition, int slot) {
        var card = partition(partition);
        return new Box(card.x() + slot(slot).x(), card.y() + slot(slot).y(), RECORD_WIDTH, STORED_HEIGHT);
    }

    /** Returns how far a pin reaches from the middle of its row. It is longer in a higher card. */
    default int pinLength() {
        return 20 + (partition(0).height() - 62) / 4;
    }

    /** Returns how many records of a batch fit into a consumer's card. */
    default int batchSlots() {
        return (consumer(1).width() - BATCH_INDENT) / RECORD_PITCH;
    }

    default Box taken(int id, int slot) {
        var card = consumer(id);
        var top = card.centre().y() - RECORD_HEIGHT / 2;
        return new Box(card.x() + BATCH_INDENT + slot * RECORD_PITCH, top, RECORD_WIDTH, RECORD_HEIGHT);
    }

    // ---- the last line: a label, the processed records, and the damage ----

    default Point resultsStart() {
        return new Point(4, height() - 7);
    }

    default Point resultsEnd() {
        return new Point(width() - 2, resultsStart().y());
    }

    default int resultSlots(String damage) {
        return (width() - RESULTS_INDENT - LETTER_WIDTH * damage.length()) / RECORD_PITCH;
    }

    default Box result(int slot) {
        return new Box(RESULTS_INDENT + slot * RECORD_PITCH, height() - RECORD_HEIGHT - 2, RECORD_WIDTH, RECORD_HEIGHT);
    }
}
