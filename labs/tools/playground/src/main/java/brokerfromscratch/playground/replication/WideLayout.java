package brokerfromscratch.playground.replication;

import static brokerfromscratch.playground.replication.NodeIds.PRODUCER;

import brokerfromscratch.playground.game.BoardScene;
import brokerfromscratch.playground.game.Box;
import brokerfromscratch.playground.game.Point;
import brokerfromscratch.recording.LogRows;
import brokerfromscratch.recording.Markup;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The layout for a laptop or a slide.
 *
 * <pre>
 *   producer ─┬─ broker 1 ─╮─╮
 *             ├─ broker 2 ═╡ │
 *   consumer ─┴─ broker 3 ─╯─╯
 *   status              timer
 * </pre>
 */
final class WideLayout implements ClusterLayout {
    private static final Box FIRST_ROW = new Box(250, 22, 394, 70);
    private static final int ROW_GAP = 28;
    private static final int ROW_MARGIN = 4;               // between a row's edge and its card
    private static final int OFFSETS_SHOWN = 4;
    private static final Box PRODUCER_CARD = new Box(2, 22, 150, 92);
    private static final Box CONSUMER_CARD = new Box(2, 196, 150, 92);
    private static final int WIRE_GAP = 22;                // between the ends of the clients' wires
    private static final int WIRE_BEND = 60;

    @Override
    public int width() {
        return BoardScene.WIDTH;
    }

    @Override
    public int height() {
        return BoardScene.HEIGHT;
    }

    @Override
    public LogRows rows(Markup svg, int longestLog) {
        var firstOffset = Math.max(0, longestLog - OFFSETS_SHOWN);
        return new LogRows(svg, FIRST_ROW.x(), FIRST_ROW.y(), FIRST_ROW.width(), ROW_GAP, firstOffset, OFFSETS_SHOWN);
    }

    @Override
    public Box client(int id) {
        return id == PRODUCER ? PRODUCER_CARD : CONSUMER_CARD;
    }

    @Override
    public List<Box> clientSlots() {
        return IntStream.range(0, 5).mapToObj(slot -> new Box(8 + slot * (RECORD_SIZE + 3), 34, RECORD_SIZE, RECORD_SIZE))
            .toList();
    }

    @Override
    public Point statusStart() {
        return new Point(2, 318);
    }

    @Override
    public Box timer() {
        return new Box(402, 303, BAR_WIDTH, BAR_HEIGHT);
    }

    @Override
    public boolean hasShortWires() {
        return false;
    }

    @Override
    public Wire wire(Link link) {
        return link.isFromClient() ? fromClient(link.first(), link.second()) : betweenBrokers(link.first(), link.second());
    }

    /** The two longest wires cross in their middles, so their spots are elsewhere. */
    private Wire fromClient(int client, int broker) {
        var card = client(client);
        var side = client == PRODUCER ? -1 : 1;
        var start = new Point(card.right(), card.centre().y() + (broker - 2) * WIRE_GAP);
        var end = new Point(FIRST_ROW.x() + ROW_MARGIN, middleOfRow(broker) + side * WIRE_GAP / 2);
        var wire = Wire.curve(start, start.plus(WIRE_BEND, 0), end.plus(-WIRE_BEND, 0), end);
        var isLong = Math.abs(end.y() - start.y()) > FIRST_ROW.height() + ROW_GAP;
        if (isLong) {
            return wire.withSpotAt(client == PRODUCER ? 72 : 28);
        }
        return wire;
    }

    private static Wire betweenBrokers(int upper, int lower) {
        var x = FIRST_ROW.right() - ROW_MARGIN;
        var areNeighbours = lower == upper + 1;
        if (areNeighbours) {
            return Wire.arc(x, middleOfRow(upper) + 14, middleOfRow(lower) - 14, 48);
        }
        return Wire.arc(x, middleOfRow(upper) - 15, middleOfRow(lower) + 15, 112);
    }

    private static int middleOfRow(int broker) {
        return FIRST_ROW.centre().y() + (broker - 1) * (FIRST_ROW.height() + ROW_GAP);
    }
}
