package brokerfromscratch.book.scenes;

import brokerfromscratch.book.scenes.Card.Cell;
import brokerfromscratch.book.scenes.Card.Mark;
import brokerfromscratch.book.scenes.Cards.Arrow;
import brokerfromscratch.book.scenes.Cards.Way;
import brokerfromscratch.recording.Markup;
import java.util.ArrayList;
import java.util.List;

/**
 * Draws {@link Cards}.
 *
 * <pre>
 *   ┌ consumer               status ┐     the clients share the width
 *   └ [ x ] [   ] [   ] [   ]       ┘
 *                 ( Fetch from 1 ) ▼
 *   ┌ readings-0             status ┐
 *   │   0     1     2     3         │
 *   │ [ x ] [   ] [   ] [   ]       │
 *   └      │ high watermark 1       ┘     a line for each mark
 * </pre>
 */
final class CardsPicture {
    private static final int WIDTH = 352;
    private static final int CELL = 39;
    private static final int LINE = 17;
    private static final int GAP = 11;
    private static final int ARROW = 40;
    private static final int LANE = 20;                    // beside the parts, for an arrow that goes around one
    private static final int BOLD_FROM = 70;               // a narrower cell has no room for a bold word

    /** A card with its place, and what was there in the step before. */
    private record Placed(Card card, Card old, int x, int y, int width) {
        int cellsTop() {
            return card.isLog() ? 30 + LINE : 31;
        }

        int height() {
            return card.columns() == 0 ? 50 : cellsTop() + CELL + 9 + LINE * card.marks().size();
        }

        int bottom() {
            return y + height();
        }

        int cellWidth() {
            return (width - 14) / card.columns() - 6;
        }

        int left(long column) {
            return 10 + (int) column * (cellWidth() + 6);
        }
    }

    private final Cards now;
    private final List<Placed> cards = new ArrayList<>();
    private final Markup svg = new Markup();

    CardsPicture(Cards now, Cards before) {
        this.now = now;
        now.above().forEach(card -> cards.add(new Placed(card, before.all().get(0), 4, 4, WIDTH)));
        var clientsTop = belowGap();
        for (var client : now.clients()) {
            var pitch = (WIDTH + GAP) / now.clients().size();
            var x = 4 + now.clients().indexOf(client) * pitch;
            cards.add(new Placed(client, before.all().get(cards.size()), x, clientsTop, pitch - GAP));
        }
        var y = belowGap();
        for (var part : now.parts()) {
            var placed = new Placed(part, before.all().get(cards.size()), 4, y, now.above().isEmpty() ? WIDTH : WIDTH - LANE);
            cards.add(placed);
            y = placed.bottom() + GAP;
        }
    }

    private int belowGap() {
        return cards.isEmpty() ? 4 : cards.get(cards.size() - 1).bottom() + ARROW;
    }

    int height() {
        return cards.get(cards.size() - 1).bottom() + 4;
    }

    /** Returns the picture without its end tag, so that more can be drawn below the cards. */
    Markup draw(int height, List<String> facts) {
        svg.scene(height, String.join(". ", facts));
        cards.forEach(this::card);
        for (var placed : cards) {
            placed.card().cells().forEach(cell -> cell(placed, cell));
            placed.card().marks().forEach(mark -> mark(placed, mark));
            now.arrows().stream().filter(arrow -> arrow.client().equals(placed.card().name()))
                .forEach(arrow -> arrow(placed, arrow));
        }
        return svg;
    }

    private void card(Placed placed) {
        var card = placed.card();
        svg.part("card " + cards.indexOf(placed), card.isDown() ? "killed" : "", placed.x(), placed.y()).raw(">");
        if (card.isDown() != placed.old().isDown() || !card.name().equals(placed.old().name())) {
            svg.add("<rect class='halo' x='-4' y='-4' width='%d' height='%d' rx='13'/>", placed.width() + 8, placed.height() + 8);
        }
        svg.add("<rect class='card' width='%d' height='%d' rx='9'/>", placed.width(), placed.height())
            .add("<text class='name' x='10' y='21'>%s</text>", card.name());
        var status = card.status().equals(placed.old().status()) ? "soft" : "news";
        if (card.columns() == 0) {
            svg.add("<text class='%s' x='10' y='40'>%s</text>", status, card.status());
        } else {
            svg.add("<text class='%s end' x='%d' y='21'>%s</text>", status, placed.width() - 10, card.status());
        }
        for (int column = 0; column < card.columns(); column++) {
            svg.add("<rect class='slot' x='%d' y='%d' width='%d' height='%d' rx='5'/>", placed.left(column), placed.cellsTop(),
                placed.cellWidth(), CELL);
            if (card.isLog()) {
                svg.add("<text class='soft middle' x='%d' y='41'>%s</text>", placed.left(column) + placed.cellWidth() / 2,
                    (column == 0 ? "offset " : "") + column);
            }
        }
        svg.raw("</g>");
    }

    private void cell(Placed placed, Cell cell) {
        var width = placed.cellWidth();
        var classes = "entry epoch-" + cell.colour() + switch (cell.state()) {
            case OPEN -> "";
            case FINAL -> " committed";
            case VOID -> " void";
            case WRONG -> " wrong";
        };
        svg.part(cell.id(), classes, placed.x() + placed.left(cell.column()), placed.y() + placed.cellsTop())
            .add(" data-from='%s'>", origin(placed, cell));
        if (!placed.old().cells().contains(cell)) {
            svg.add("<rect class='halo' x='-4' y='-4' width='%d' height='%d' rx='8'/>", width + 8, CELL + 8);
        }
        var isBold = width >= Math.max(BOLD_FROM, 10 * cell.value().length());
        var size = cell.value().length() == 1 ? "value" : isBold ? "word" : "";
        svg.add("<rect class='cell' width='%d' height='%d' rx='5'/>", width, CELL)
            .add("<text class='%s middle' x='%d' y='17'>%s</text>", size, width / 2, cell.value())
            .add("<text class='middle' x='%d' y='33'>%s</text></g>", width / 2, cell.note());
    }

    /** A new cell comes from its sender, from a card that had the same value before, or else from the coordinator or above. */
    private String origin(Placed placed, Cell cell) {
        for (var client : cards) {
            if (now.arrows().contains(new Arrow(client.card().name(), Way.REQUEST, cell.value(), placed.card().name()))) {
                return client.x() + " " + client.y();
            }
        }
        for (var other : cards) {
            for (var source : other.old().cells()) {
                if (other != placed && source.value().equals(cell.value())) {
                    return (other.x() + other.left(source.column())) + " " + (other.y() + other.cellsTop());
                }
            }
        }
        var source = now.above().isEmpty() ? placed : cards.get(0);
        return (placed.x() + placed.left(cell.column())) + " " + (source.y() + source.cellsTop() - 24);
    }

    /** The label is on the side that has more room. A line is broken where the labels of the marks above it are. */
    private void mark(Placed placed, Mark mark) {
        var line = CELL + LINE * (placed.card().marks().indexOf(mark) + 1);
        var isLeft = 2 * mark.column() > placed.card().columns();
        svg.part(placed.card().name() + " " + mark.name(), placed.old().marks().contains(mark) ? "mark" : "mark changed",
                placed.x() + placed.left(mark.column()) - 3, placed.y() + placed.cellsTop())
            .add("><path d='M0 -2V%dM0 %dV%d'/>", CELL + 5, line - 12, line + 1)
            .add("<text class='%s' x='%d' y='%d'>%s</text></g>", isLeft ? "end" : "start", isLeft ? -6 : 6, line,
                mark.toString());
    }

    /** An arrow to a part that is not the first goes around the others, along the right edge. */
    private void arrow(Placed client, Arrow arrow) {
        var first = cards.get(now.above().size() + now.clients().size());
        var peer = cards.stream().filter(each -> each.card().name().equals(arrow.peer())).findFirst().orElse(first);
        var x = client.x() + client.width() - 14;
        var gapTop = peer.y() < client.y() ? peer.bottom() : client.bottom();
        var isDown = arrow.way() == Way.REQUEST == peer.y() > client.y();
        var isLost = arrow.way() == Way.LOST_RESPONSE;
        var start = gapTop + (isDown ? 0 : ARROW);
        var length = isDown ? ARROW : -ARROW;
        var head = isDown ? -9 : 9;
        var width = 7 * arrow.text().length() + 2 * (int) arrow.text().chars().filter(Character::isUpperCase).count() + 16;
        var key = arrow.client() + " " + isDown + " " + arrow.text();

        svg.part("arrow " + key, isLost ? "arrow wrong" : "arrow", x, start).raw("><circle r='3.5'/>");
        if (isLost) {
            svg.raw("<path d='M0 0V-20m-6 -6l12 12m0 -12l-12 12'/></g>");
        } else if (peer.y() > first.y()) {
            var edge = peer.x() + peer.width() - x;
            var depth = peer.y() + peer.height() / 2 - start;
            svg.add("<path class='bent' d='M0 0V%dH%dV%dH%d'/><path class='tip' d='M%d %dl9 -5v10z'/></g>",
                ARROW / 2, edge + LANE - 2, depth, edge + 9, edge, depth);
        } else {
            svg.add("<path d='M0 0V%d'/><path class='tip' d='M0 %dl-5 %dh10z'/></g>", length + head, length, head);
        }
        svg.part("label " + key, isLost ? "message wrong" : "message", x - 11, gapTop + ARROW / 2)
            .add(" data-from='%d %d'><rect x='%d' y='-11' width='%d' height='22' rx='11'/>", x - 11, start, -width, width)
            .add("<text class='middle' x='%d' y='4.5'>%s</text></g>", -width / 2, arrow.text());
    }
}
