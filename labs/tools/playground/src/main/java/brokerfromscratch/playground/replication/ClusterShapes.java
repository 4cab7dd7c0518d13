package brokerfromscratch.playground.replication;

import static brokerfromscratch.playground.game.Canvas.when;
import static brokerfromscratch.playground.replication.NodeIds.PRODUCER;

import brokerfromscratch.playground.game.Box;
import brokerfromscratch.playground.game.Canvas;
import brokerfromscratch.playground.game.Point;
import brokerfromscratch.playground.replication.ClusterScene.Timer;

/** Writes the SVG of the shapes that only this board has. {@link ClusterPicture} decides which of them appear. */
record ClusterShapes(Canvas canvas, ClusterLayout layout) {
    private static final int LETTER_WIDTH = 7;
    private static final int MESSAGE_PADDING = 11;
    private static final int ARROW_INDENT = 5;

    /** Draws a link, with a wider, invisible copy that is easier to click. */
    void link(Link link, String looks, boolean isCut, boolean showsSpot) {
        var wire = layout.wire(link);
        canvas.part(link.key(), looks, Point.ORIGIN, () -> {
            canvas.path(wire.path());
            canvas.path("reach", wire.path());
            canvas.svg().add("<circle class='%s' cx='%d' cy='%d' r='10'/>", "handle" + when(showsSpot, "spot"),
                wire.spot().x(), wire.spot().y());
            if (isCut) {
                canvas.path("cross", "M" + wire.spot().plus(-4, -4) + "l8 8m0-8l-8 8");
            }
        });
    }

    /** Draws an arrow from the sender of a message to its receiver. */
    void way(Message message) {
        var wire = layout.wire(message);
        canvas.part("way of " + message.key(), "way", Point.ORIGIN, () -> {
            canvas.path("flow", wire.path());
            canvas.path("tip", wire.tip());
        });
    }

    void message(Message message, String looks, int messagesAbove, boolean isStruck) {
        var wire = layout.wire(message);
        var indent = layout.hasShortWires() ? ARROW_INDENT : 0;
        var halfWidth = LETTER_WIDTH * message.label().length() / 2 + MESSAGE_PADDING + indent;
        canvas.arrivingPart(message.key(), looks, layout.message(wire, halfWidth, messagesAbove), wire.start(), () -> {
            canvas.svg().add("<rect class='handle' x='%d' y='-11' width='%d' height='22' rx='11'/>", -halfWidth, 2 * halfWidth)
                .add("<text class='middle' x='%d' y='4.5'>%s</text>", indent, message.label());
            if (layout.hasShortWires()) {
                triangle(MESSAGE_PADDING - halfWidth, wire.leadsDown());
            }
            if (isStruck) {
                canvas.path("M" + (6 - halfWidth) + " 0H" + (halfWidth - 6));
            }
        });
    }

    private void triangle(int x, boolean pointsDown) {
        var template = pointsDown ? "<polygon points='%d,-3 %d,4 %d,-3'/>" : "<polygon points='%d,3 %d,-4 %d,3'/>";
        canvas.svg().add(template, x - 4, x, x + 4);
    }

    void controllerBadge(Point corner) {
        canvas.part("controller", "badge", corner, () ->
            canvas.svg().raw("<rect width='86' height='18' rx='9'/><text class='middle' x='43' y='13.5'>controller</text>"));
    }

    /** Draws a bar that shrinks. It is no part, because the page would fade its text in again each second. */
    void timer(Timer timer) {
        var bar = layout.timer();
        var restWidth = bar.width() * timer.leftMs() / timer.totalMs();
        canvas.svg().add("<g class='countdown' transform='translate(%s)'>", bar.corner().toString())
            .add("<rect class='slot' width='%d' height='%d' rx='6'/>", bar.width(), bar.height())
            .add("<rect class='rest' width='%d' height='%d' rx='6'/>", restWidth, bar.height())
            .add("<text x='8' y='15.5'>%s</text></g>", timer.toString());
    }

    void client(int id, String statusLooks, String status) {
        var name = id == PRODUCER ? "producer" : "consumer";
        var card = layout.client(id);
        canvas.part(name, "node", card.corner(), () -> {
            canvas.card("card handle", card);
            canvas.text("name", new Point(7, 22), name);
            canvas.text(statusLooks, new Point(7, card.height() * 7 / 8), status);
            layout.clientSlots().forEach(canvas::slot);
        });
    }

    /** Draws a record in a client's card. With the look {@code struck}, it is crossed out. */
    void clientRecord(String key, String looks, String letter, Box place, Point source, boolean isNew) {
        canvas.arrivingPart(key, looks, place.corner(), place.centredOn(source).corner(), () -> {
            if (isNew) {
                canvas.svg().raw("<rect class='halo' x='-3' y='-3' width='30' height='30' rx='7'/>");
            }
            canvas.cell(place);
            canvas.text("value middle", new Point(place.width() / 2, 17), letter);
            if (looks.contains("struck")) {
                canvas.path("M3 21L21 3");
            }
        });
    }
}
