package brokerfromscratch.playground.replication;

import brokerfromscratch.playground.game.Box;
import brokerfromscratch.playground.game.Point;
import brokerfromscratch.recording.LogRows;
import brokerfromscratch.recording.Markup;
import java.util.List;

/** Where the parts of a {@link ClusterPicture} are. */
sealed interface ClusterLayout permits WideLayout, NarrowLayout {
    /** The width and height of a record in a client's card. */
    int RECORD_SIZE = 24;
    /** The width of the status line, and that of the timer. */
    int BAR_WIDTH = 356;
    int BAR_HEIGHT = 22;
    int MESSAGE_PITCH = 24;

    int width();

    int height();

    /** Returns the brokers' rows, which show the last offsets of the longest log. */
    LogRows rows(Markup svg, int longestLog);

    Box client(int id);

    /** Returns the places for records, from the corner of a client's card. */
    List<Box> clientSlots();

    Wire wire(Link link);

    /** Returns true if a message can hide its wire's arrow, and so needs one of its own. */
    boolean hasShortWires();

    /** Returns the left end of the line with the in-sync replicas and the leader epoch. */
    Point statusStart();

    Box timer();

    default Point statusEnd() {
        return statusStart().plus(BAR_WIDTH, 0);
    }

    /** Returns the middle of the text that takes the place of the timer. */
    default Point obstacle() {
        return timer().centre().plus(0, 4);
    }

    default Box clientRecord(int id, int slot) {
        var inCard = clientSlots().get(slot);
        return new Box(client(id).x() + inCard.x(), client(id).y() + inCard.y(), inCard.width(), inCard.height());
    }

    /** Returns the wire in the direction of this message. */
    default Wire wire(Message message) {
        var wire = wire(message.link());
        return message.from() == message.link().first() ? wire : wire.reversed();
    }

    /** Returns the centre of a message, which stays inside the picture, and below the others on its link. */
    default Point message(Wire wire, int halfWidth, int messagesAbove) {
        var x = Math.max(halfWidth, Math.min(wire.spot().x(), width() - halfWidth));
        return new Point(x, wire.spot().y() + messagesAbove * MESSAGE_PITCH);
    }

    /** Returns the corner of a log's record while its centre is on this link's spot. */
    default Point recordOn(Link link) {
        return wire(link).spot().plus(-29, -20);
    }

    default Point controllerBadge(LogRows rows, int broker) {
        return new Point(rows.x(), rows.top(broker)).plus(11, 48);
    }
}
