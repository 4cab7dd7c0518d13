package brokerfromscratch.recording;

import brokerfromscratch.recording.Ballots.Voter;
import java.util.List;
import java.util.Map;

/** Draws {@link Ballots}: a card for each broker, in a triangle, and a lane for each direction between two of them. */
final class BallotsPicture {
    private record Point(int x, int y) {}

    private record Lane(Point start, Point end) {}

    private static final int FULL_TIMER_MS = 2_000;
    private static final int TIMER_RADIUS = 12;
    private static final List<Point> CARDS = List.of(new Point(4, 4), new Point(244, 4), new Point(124, 216));
    private static final Map<String, Lane> LANES = Map.of(
        "1 to 2", new Lane(new Point(122, 34), new Point(238, 34)),
        "2 to 1", new Lane(new Point(238, 74), new Point(122, 74)),
        "1 to 3", new Lane(new Point(22, 112), new Point(118, 262)),
        "3 to 1", new Lane(new Point(158, 208), new Point(96, 112)),
        "2 to 3", new Lane(new Point(338, 112), new Point(242, 262)),
        "3 to 2", new Lane(new Point(202, 208), new Point(264, 112)));

    private final Ballots now;
    private final Ballots before;
    private final Markup svg = new Markup();

    BallotsPicture(Ballots now, Ballots before) {
        this.now = now;
        this.before = before;
    }

    String svg() {
        svg.scene(364, "Each broker by its number: " + String.join(". ", now.facts()));
        now.voters().forEach(voter -> card(voter, before.voters().get(voter.id() - 1)));
        now.voters().stream().map(Voter::id).filter(now.timers()::containsKey).forEach(this::timer);
        now.messages().forEach(this::message);
        svg.add("<text class='soft end' x='150' y='349'>winners of epoch %d</text>", now.epoch());
        for (int id : now.winners()) {
            svg.part("winner " + id, now.isBroken() ? "promised lost" : "promised",
                160 + 92 * now.winners().indexOf(id), 331);
            svg.add("><rect class='cell' width='86' height='26' rx='5'/><text class='middle' x='43' y='18'>broker %d</text></g>",
                id);
        }
        return svg.raw("</svg>").toString();
    }

    private void card(Voter voter, Voter old) {
        var at = CARDS.get(voter.id() - 1);
        svg.part("node " + voter.id(), voter.hasWon() ? "node leader" : "node", at.x(), at.y()).raw(">")
            .raw(old.role().equals(voter.role()) ? "" : "<rect class='halo' x='-4' y='-4' width='120' height='110' rx='13'/>")
            .raw("<rect class='card' width='112' height='102' rx='9'/>")
            .add("<text class='name' x='10' y='23'>broker %d</text>", voter.id())
            .add("<text class='role' x='10' y='42'>%s</text><text class='soft' x='10' y='61'>voted for</text>", voter.role())
            .raw("<rect class='slot' x='10' y='68' width='28' height='26' rx='5'/></g>");
        for (int candidate : voter.votedFor()) {
            var index = voter.votedFor().indexOf(candidate);
            svg.part(voter.id() + " voted for " + candidate, "entry epoch-" + candidate + (index > 0 ? " lost" : ""),
                at.x() + 10 + 34 * index, at.y() + 68).raw(">")
                .raw(old.votedFor().contains(candidate) ? "" : "<rect class='halo' x='-4' y='-4' width='36' height='34' rx='8'/>")
                .raw("<rect class='cell' width='28' height='26' rx='5'/>")
                .add("<text class='value middle' x='14' y='19'>%d</text></g>", candidate);
        }
    }

    /** The filled part of a clock's face is the time that is left. It has a halo when the timer has been set anew. */
    private void timer(int id) {
        var at = CARDS.get(id - 1);
        int leftMs = now.timers().get(id);
        var angle = 2 * Math.PI * Math.min(leftMs, FULL_TIMER_MS - 1) / FULL_TIMER_MS;
        svg.part("timer " + id, "timer", at.x() + 93, at.y() + 62).raw(">")
            .add(leftMs > before.timers().getOrDefault(id, 0) ? "<circle class='halo' r='%d'/>" : "", TIMER_RADIUS + 4)
            .add("<circle class='face' r='%d'/>", TIMER_RADIUS)
            .add("<path d='M0 0V-%1$dA%1$d %1$d 0 %2$d 1 %3$.2f %4$.2fz'/>", TIMER_RADIUS, angle > Math.PI ? 1 : 0,
                TIMER_RADIUS * Math.sin(angle), -TIMER_RADIUS * Math.cos(angle))
            .add("<text class='end' x='15' y='30'>%s</text></g>", now.timerOf(id));
    }

    private void message(Message message) {
        var lane = LANES.get(message.from() + " to " + message.to());
        var dx = lane.end().x() - lane.start().x();
        var dy = lane.end().y() - lane.start().y();
        var length = Math.round(Math.hypot(dx, dy));
        var width = 7 * message.text().length() + 16;

        svg.part("arrow " + message, "arrow", lane.start().x(), lane.start().y())
            .add("><g transform='rotate(%d)'><circle r='3.5'/>", Math.round(Math.toDegrees(Math.atan2(dy, dx))))
            .add("<path d='M0 0H%d'/><path class='tip' d='M%d 0l-9 -5v10z'/></g></g>", length - 9, length);
        svg.part("label " + message, "message", lane.start().x() + dx * 12 / 25, lane.start().y() + dy * 12 / 25)
            .add(" data-from='%d %d'>", lane.start().x(), lane.start().y())
            .add("<rect x='%d' y='-11' width='%d' height='22' rx='11'/>", -width / 2, width)
            .add("<text class='middle' y='4.5'>%s</text></g>", message.text());
    }
}
