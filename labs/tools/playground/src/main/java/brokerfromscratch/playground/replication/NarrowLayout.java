package brokerfromscratch.playground.replication;

import static brokerfromscratch.playground.replication.NodeIds.CONSUMER;
import static brokerfromscratch.playground.replication.NodeIds.PRODUCER;

import brokerfromscratch.playground.game.Box;
import brokerfromscratch.playground.game.Point;
import brokerfromscratch.recording.LogRows;
import brokerfromscratch.recording.Markup;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The layout for a phone, a recording, or paper.
 *
 * <pre>
 *   producer     consumer
 *   │├─ broker 1 ─╮│
 *   │╰─ broker 2  ││
 *   ╰── broker 3 ─╯╯
 *   status
 *   timer
 * </pre>
 *
 * @param hasStatus false in the first challenge, whose timer moves up
 */
record NarrowLayout(boolean hasStatus) implements ClusterLayout {
    private static final Box FIRST_ROW = new Box(25, 80, 310, 70);
    private static final int ROW_GAP = 24;
    private static final int CARDS_LEFT = FIRST_ROW.x() + 4;
    private static final int CARDS_RIGHT = FIRST_ROW.right() - 4;
    private static final int OFFSETS_SHOWN = 3;
    private static final Box PRODUCER_CARD = new Box(2, 1, 174, 48);
    private static final Box CONSUMER_CARD = new Box(184, 1, 174, 48);
    private static final int CLIENTS_BOTTOM = PRODUCER_CARD.bottom();

    @Override
    public int width() {
        return 360;
    }

    @Override
    public int height() {
        return timer().bottom();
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
        return IntStream.range(0, 3).mapToObj(slot -> new Box(93 + slot * (RECORD_SIZE + 2), 4, RECORD_SIZE, RECORD_SIZE))
            .toList();
    }

    @Override
    public Point statusStart() {
        return new Point(2, 355);
    }

    @Override
    public Box timer() {
        return new Box(2, hasStatus ? 362 : 342, BAR_WIDTH, BAR_HEIGHT);
    }

    @Override
    public boolean hasShortWires() {
        return true;
    }

    @Override
    public Wire wire(Link link) {
        return switch (link.first()) {
            case PRODUCER -> fromProducer(link.second());
            case CONSUMER -> fromConsumer(link.second());
            default -> betweenBrokers(link.first(), link.second());
        };
    }

    private static Wire fromProducer(int broker) {
        if (broker == 1) {
            return Wire.vertical(56, CLIENTS_BOTTOM, topOfRow(1));
        }
        var lane = CARDS_LEFT - 11 * (broker - 1);
        return downTheMargin(lane, CARDS_LEFT, broker).withSpot(new Point(lane, gapAbove(broker)));
    }

    private static Wire fromConsumer(int broker) {
        if (broker == 1) {
            return Wire.vertical(260, CLIENTS_BOTTOM, topOfRow(1));
        }
        var lane = CARDS_RIGHT + 22;
        return downTheMargin(lane, CARDS_RIGHT, broker).withSpot(new Point(lane, CLIENTS_BOTTOM + 16));
    }

    /** Returns a wire that runs down beside the rows, and turns in to the edge of a broker's card. */
    private static Wire downTheMargin(int lane, int edge, int broker) {
        var turn = new Point(lane, topOfRow(broker) + 52);
        var outwards = Integer.signum(lane - edge);
        return Wire.curve(new Point(lane, CLIENTS_BOTTOM), turn, turn.plus(6 * outwards, 0), new Point(edge, turn.y()));
    }

    private static Wire betweenBrokers(int upper, int lower) {
        var areNeighbours = lower == upper + 1;
        if (areNeighbours) {
            return Wire.vertical(FIRST_ROW.centre().x(), topOfRow(lower) - ROW_GAP, topOfRow(lower));
        }
        return Wire.arc(CARDS_RIGHT, topOfRow(upper) + 40, topOfRow(lower) + 30, 18)
            .withSpot(new Point(CARDS_RIGHT + 11, gapAbove(lower)));
    }

    private static int gapAbove(int broker) {
        return topOfRow(broker) - ROW_GAP / 2;
    }

    private static int topOfRow(int broker) {
        return FIRST_ROW.y() + (broker - 1) * (FIRST_ROW.height() + ROW_GAP);
    }
}
