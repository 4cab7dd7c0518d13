package brokerfromscratch.playground.replication;

import static brokerfromscratch.playground.replication.NodeIds.PRODUCER;

import brokerfromscratch.playground.game.BoardScene;
import brokerfromscratch.recording.LogRows;
import brokerfromscratch.recording.Markup;

/**
 * Where the parts of a {@link ClusterPicture} are.
 *
 * <pre>
 *   WIDE                                   NARROW
 *   producer ─┬─ broker 1 ─╮─╮             producer     consumer
 *             ├─ broker 2 ═╡ │             │├─ broker 1 ─╮│
 *   consumer ─┴─ broker 3 ─╯─╯             │╰─ broker 2  ││
 *   in sync             timer              ╰── broker 3 ─╯╯
 * </pre>
 */
enum ClusterLayout {
    WIDE(new Point(BoardScene.WIDTH, BoardScene.HEIGHT), new Point(150, 92), 5, new Point(2, 318), new Point(402, 303)) {
        @Override
        LogRows rows(Markup svg, int longestLog) {
            return new LogRows(svg, 250, 22, 394, 28, Math.max(0, longestLog - 4), 4);
        }

        @Override
        Point client(int id) {
            return new Point(2, id == PRODUCER ? 22 : 196);
        }

        @Override
        Point chip(int place) {
            return new Point(8 + 27 * place, 34);
        }

        @Override
        Wire wire(Link link) {
            var to = 98 * link.second() - 41;              // the middle of that broker's row
            if (link.first() < 0) {
                var from = client(link.first()).y() + 2 + 22 * link.second();
                var end = to + (link.first() == PRODUCER ? -11 : 11);
                var wire = Wire.of(152, from, 212, from, 194, end, 254, end);
                return Math.abs(end - from) < 100 ? wire : wire.withSpot(wire.at(link.first() == PRODUCER ? 72 : 28));
            }
            return link.second() - link.first() > 1 ? Wire.of(640, 42, 752, 42, 752, 268, 640, 268)
                : Wire.of(640, to - 84, 688, to - 84, 688, to - 14, 640, to - 14);
        }
    },

    NARROW(new Point(360, 384), new Point(174, 48), 3, new Point(2, 355), new Point(2, 362)) {
        @Override
        LogRows rows(Markup svg, int longestLog) {
            return new LogRows(svg, 25, 80, 310, 24, Math.max(0, longestLog - 3), 3);
        }

        @Override
        Point client(int id) {
            return new Point(id == PRODUCER ? 2 : 184, 1);
        }

        @Override
        Point chip(int place) {
            return new Point(93 + 26 * place, 4);
        }

        @Override
        Wire wire(Link link) {
            var top = 94 * link.second() - 14;             // of that broker's row
            var isProducer = link.first() == PRODUCER;
            if (link.second() == 1) {
                var x = isProducer ? 56 : 260;
                return Wire.of(x, 49, x, 59, x, 70, x, top);
            } else if (link.first() < 0) {
                var x = isProducer ? 40 - 11 * link.second() : 353;
                var bend = isProducer ? x - 6 : x + 6;
                return Wire.of(x, 49, x, top + 52, bend, top + 52, isProducer ? 29 : 331, top + 52)
                    .withSpot(new Point(x, isProducer ? top - 12 : 65));
            }
            return link.second() - link.first() == 1 ? Wire.of(180, top - 24, 180, top - 16, 180, top - 8, 180, top)
                : Wire.of(331, 120, 349, 120, 349, 298, 331, 298).withSpot(new Point(342, 256));
        }
    };

    record Point(int x, int y) {
        Point plus(int right, int down) {
            return new Point(x + right, y + down);
        }

        @Override
        public String toString() {
            return x + " " + y;
        }
    }

    /** A curve with two control points. At its {@code spot}, the reader clicks it, and sees its messages. */
    record Wire(Point start, Point first, Point second, Point end, Point spot) {
        static Wire of(int... xy) {
            var wire = new Wire(new Point(xy[0], xy[1]), new Point(xy[2], xy[3]), new Point(xy[4], xy[5]),
                new Point(xy[6], xy[7]), null);
            return wire.withSpot(wire.at(50));
        }

        Point at(int percent) {
            return new Point(mixed(percent, start.x, first.x, second.x, end.x),
                mixed(percent, start.y, first.y, second.y, end.y));
        }

        private static int mixed(int done, int a, int b, int c, int d) {
            var rest = 100 - done;
            return (rest * rest * (rest * a + 3 * done * b) + done * done * (3 * rest * c + done * d)) / 1_000_000;
        }

        Wire withSpot(Point other) {
            return new Wire(start, first, second, end, other);
        }

        String path() {
            return "M" + start + "C" + first + " " + second + " " + end;
        }

        /** Returns the path of an arrow's head. Each wire ends horizontally or vertically. */
        String tip() {
            var right = Integer.signum(end.x - second.x);
            var down = Integer.signum(end.y - second.y);
            var base = end.plus(-8 * right, -8 * down);
            return "M" + end + "L" + base.plus(5 * down, 5 * right) + " " + base.plus(-5 * down, -5 * right) + "z";
        }
    }

    final Point size;
    final Point clientSize;
    final int chips;                                       // records in a client's card
    final Point status;
    final Point timer;

    ClusterLayout(Point size, Point clientSize, int chips, Point status, Point timer) {
        this.size = size;
        this.clientSize = clientSize;
        this.chips = chips;
        this.status = status;
        this.timer = timer;
    }

    abstract LogRows rows(Markup svg, int longestLog);

    abstract Point client(int id);

    /** Returns the place of a record within a client's card. */
    abstract Point chip(int place);

    abstract Wire wire(Link link);

    Wire wire(int from, int to) {
        var wire = wire(Link.between(from, to));
        return from < to ? wire : new Wire(wire.end, wire.second, wire.first, wire.start, wire.spot);
    }
}
