package brokerfromscratch.playground.groups;

import brokerfromscratch.playground.game.Box;
import brokerfromscratch.playground.game.Canvas;
import brokerfromscratch.playground.game.Point;
import brokerfromscratch.playground.groups.GroupLayout.CardSize;
import java.util.Optional;

/** Writes the SVG of the shapes that only this board has. {@link GroupPicture} decides which of them appear. */
record GroupShapes(Canvas canvas, GroupLayout layout) {
    private static final int PADDING = 8;
    private static final int UP = -1;
    private static final int DOWN = 1;

    /** Draws an arrow from the right edge of one card to the inlet of another. */
    void arrow(String looks, Box from, Box to, Point inlet) {
        var start = new Point(from.right(), from.centre().y());
        var bend = (start.x() + inlet.x()) / 2;
        var curve = "C" + new Point(bend, start.y()) + " " + new Point(bend - 6, inlet.y()) + " " + inlet.plus(-8, 0);
        var tip = "h6m-5 -4l5 4l-5 4";
        canvas.part(looks + " " + from.y() + " " + to.y(), looks, Point.ORIGIN, () -> canvas.path("M" + start + curve + tip));
    }

    void key(int key, String labelLooks, String label) {
        var box = layout.key(key);
        canvas.part("key " + key, "entry epoch-" + key, box.corner(), () -> {
            canvas.card("cell", box);
            canvas.text(labelLooks, middleOf(box), label);
        });
    }

    /** Draws the empty card with which the reader adds a partition or a consumer. */
    void vacancy(String what, Box card) {
        canvas.part("new " + what, "vacancy", card.corner(), () -> {
            canvas.card("card handle", card);
            canvas.text("middle", middleOf(card), (CardSize.of(card) == CardSize.LARGE ? "+ add a " : "+ ") + what);
        });
    }

    // ---- partitions ----

    void partition(int partition, int end, Optional<String> owner, boolean hasCommit) {
        var card = layout.partition(partition);
        canvas.part("partition " + partition, "node", card.corner(), () -> {
            canvas.card("card", card);
            canvas.text("news", line(card, PADDING, 1), "partition " + partition);
            canvas.text("soft", line(card, PADDING, 2), "end " + end);
            canvas.text(owner.isPresent() ? "soft" : "warm", line(card, PADDING, 3), owner.orElse("no reader"));
            for (int slot = end; slot < GroupLayout.SLOTS; slot++) {
                canvas.slot(layout.slot(slot));
            }
            if (!hasCommit) {
                canvas.text("soft", new Point(layout.slot(0).x(), card.height() / 2 + pinBaseline(DOWN)), "nothing committed");
            }
        });
    }

    void positionPin(int partition, int slot, int offset) {
        pin("position", partition, slot, offset, UP);
    }

    void committedPin(int partition, int slot, int offset) {
        pin("committed", partition, slot, offset, DOWN);
    }

    /** Draws a pin before a slot. Near the right edge, its label is on the left. */
    private void pin(String name, int partition, int slot, int offset, int direction) {
        var place = layout.stored(partition, slot);
        canvas.part(name + " " + partition, "pin " + name + "-pin", new Point(place.x() - 2, place.centre().y()), () -> {
            var needle = "M0 " + direction + "V" + layout.pinLength() * direction;
            var head = "l-4 " + 7 * direction + "h8l-4 " + -7 * direction;
            canvas.path(needle + head);
            if (slot >= GroupLayout.SLOTS - 2) {
                canvas.text("end", new Point(-PADDING, pinBaseline(direction)), name + " " + offset);
            } else {
                canvas.text("", new Point(PADDING, pinBaseline(direction)), name + " " + offset);
            }
        });
    }

    private int pinBaseline(int direction) {
        return direction == UP ? 1 - layout.pinLength() : layout.pinLength() + 8;
    }

    // ---- consumers ----

    void consumer(int id, ConsumerCard content) {
        var card = layout.consumer(id);
        var padding = switch (content.size()) {
            case SMALL -> 4;
            case MEDIUM -> PADDING;
            case LARGE -> 10;
        };
        canvas.part("consumer " + id, content.looks(), card.corner(), () -> {
            canvas.card("card", card);
            canvas.text(content.nameLooks(), line(card, padding, 1).plus(0, 1), "consumer " + id);
            canvas.text(content.activityLooks(), line(card, padding, 2), content.activity());
            canvas.text(content.remarkLooks(), line(card, padding, 3), content.remark());
            content.gauge().ifPresent(gauge -> gauge(card, gauge));
        });
    }

    private void gauge(Box card, ConsumerCard.Gauge gauge) {
        var width = (card.width() - 2 * PADDING) * gauge.seconds() / gauge.mostSeconds();
        canvas.svg().add("<rect class='gauge' x='%d' y='%d' width='%d' height='3' rx='1.5'/>", PADDING, card.height() - 6, width);
    }

    // ---- records ----

    /** Draws a record that arrives from the middle of {@code source}. If its place is high enough, it shows its offset. */
    void record(String key, String looks, Reading record, Box place, Box source) {
        canvas.arrivingPart(key, "entry " + looks, place.corner(), place.centredOn(source.centre()).corner(), () -> {
            canvas.cell(place);
            canvas.text("word middle", new Point(place.width() / 2, 14), record.name());
            if (place.height() >= GroupLayout.STORED_HEIGHT) {
                canvas.text("middle", new Point(place.width() / 2, 28), Integer.toString(record.offset()));
            }
        });
    }

    /** Returns the start of a card's first, second or third line of text. */
    private static Point line(Box card, int padding, int number) {
        var secondLine = card.height() / 2 + 4;
        var lineHeight = card.height() * 2 / 7;
        return new Point(padding, secondLine + (number - 2) * lineHeight);
    }

    /** Returns the middle of a card's only line of text. */
    private static Point middleOf(Box card) {
        return new Point(card.width() / 2, card.height() / 2 + 5);
    }
}
