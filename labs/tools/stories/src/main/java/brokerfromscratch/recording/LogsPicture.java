package brokerfromscratch.recording;

import static brokerfromscratch.recording.LogRows.CARD;
import static brokerfromscratch.recording.LogRows.COLUMN;
import static brokerfromscratch.recording.LogRows.LETTERS;
import static brokerfromscratch.recording.LogRows.LOG_LEFT;
import static brokerfromscratch.recording.LogRows.fitted;

import brokerfromscratch.recording.LogRows.Caption;
import brokerfromscratch.recording.Logs.Actor;
import brokerfromscratch.recording.Logs.Entry;
import brokerfromscratch.recording.Logs.Node;
import brokerfromscratch.recording.Logs.Promised;
import brokerfromscratch.recording.Logs.Role;

/**
 * Draws {@link Logs}. All looks come from {@code scene.css}.
 *
 * <pre>
 *   ┌ producer       ┐  ┌ controller    ┐        the actors, two in a row
 *   └ waits for x    ┘  └ in sync: 1, 2 ┘
 *          offset    0     1     2
 *   ┌ broker 1     [ x ] [   ] [   ]    ●  ┐     a card for each node
 *   └ leader       │ high watermark 0   │  ┘
 *                 ( x, high watermark 0 │ )      a message, in the gap
 *   ┌ broker 2     [   ] [   ] [   ]    ▼  ┐
 *     ...
 *     acknowledged [ x ]
 * </pre>
 */
final class LogsPicture {
    private static final int OFFSETS = 22;                 // the height of their row
    private static final int LINE = 17;
    private static final int ACTOR_GAP = 10;
    private static final int GAP = 30;
    private static final int NEAR_LANE = 42;               // from the right; for messages between neighbours
    private static final int FAR_LANE = 18;

    private final Logs now;
    private final Logs before;
    private final int width;
    private final LogRows rows;
    private final int actorHeight;
    private final Markup svg = new Markup();

    LogsPicture(Logs now, Logs before) {
        this.now = now;
        this.before = before;
        this.width = 360 + COLUMN * (now.columns() - Logs.FEWEST_COLUMNS);
        this.actorHeight = 32 + LINE * now.actors().stream().mapToInt(actor -> actor.lines().size()).max().orElse(0);
        this.rows = new LogRows(svg, 0, (now.actors().size() + 1) / 2 * (actorHeight + ACTOR_GAP) + OFFSETS, width, GAP,
            Math.max(0, now.longestLog() - now.columns()), now.columns());
    }

    String svg() {
        var bottom = rows.top(now.nodes().size()) + CARD;
        svg.scene(width, bottom + 42, "Each " + now.noun() + " by its number: " + String.join(". ", now.facts()));
        now.actors().forEach(this::actor);
        rows.offsets();
        now.nodes().forEach(this::node);
        now.messages().forEach(this::message);
        svg.add("<text class='soft end' x='%d' y='%d'>%s</text>", LOG_LEFT - 8, bottom + 29, now.promise());
        now.promised().stream().filter(each -> rows.isShown(each.entry()) && !hidesLoss(each))
            .forEach(promised -> promised(promised, bottom + 11));
        return svg.raw("</svg>").toString();
    }

    private void actor(Actor actor) {
        var index = now.actors().indexOf(actor);
        var old = before.actors().get(index);
        var isAlone = index % 2 == 0 && index == now.actors().size() - 1;
        var cardWidth = isAlone ? width - 8 : (width - 8 - ACTOR_GAP) / 2;
        svg.part(actor.name(), "actor", actorLeft(index), actorTop(index)).raw(">")
            .add(old.equals(actor) ? "" : "<rect class='halo' x='-4' y='-4' width='%d' height='%d' rx='13'/>",
                cardWidth + 8, actorHeight + 8)
            .add("<rect class='card' width='%d' height='%d' rx='9'/>", cardWidth, actorHeight)
            .add("<text class='name' x='10' y='21'>%s</text>", actor.name());
        for (int row = 0; row < actor.lines().size(); row++) {
            var line = actor.lines().get(row);
            svg.add("<text class='%s' x='10' y='%d'>%s</text>", old.lines().contains(line) ? "soft" : "news",
                39 + LINE * row, line);
        }
        svg.raw("</g>");
    }

    private void node(Node node) {
        var old = before.nodes().get(node.id() - 1);
        card(node, old.role() != node.role() || !old.trouble().equals(node.trouble()));
        node.log().stream().filter(rows::isShown).forEach(entry -> entry(node, entry, !old.log().contains(entry)));
        old.log().stream().skip(node.log().size()).filter(rows::isShown).forEach(entry -> rows.removed(node.id(), entry));
        now.missingIn(node).stream().filter(entry -> entry.offset() >= Math.max(node.log().size(), old.log().size()))
            .filter(rows::isShown).forEach(entry -> rows.missing(node.id(), entry));
        if (node.role() != Role.KILLED && node.highWatermark() != Logs.NO_MARK) {
            rows.highWatermark(node.id(), node.highWatermark(), old.highWatermark() != node.highWatermark());
        }
    }

    private void card(Node node, boolean isChanged) {
        var role = switch (node.role()) {
            case LEADER -> "leader";
            case FOLLOWER, IN_SYNC -> "follower";
            case OUT_OF_SYNC -> "not in sync";
            case FENCED -> "fenced";
            case KILLED -> "killed";
        };
        var isInTrouble = !node.trouble().isEmpty();
        var leaderEpoch = node.role() == Role.LEADER ? "of epoch " + node.epoch() : "";
        var detail = isInTrouble ? node.trouble() : leaderEpoch;
        rows.card(node.id(), role.replace(' ', '-') + when(isInTrouble, "cut"),
            new Caption(now.noun() + " " + node.id(), role, detail), isChanged);
    }

    /** A record that is copied comes from the leader's log, and one that is written from the producer, or from above. */
    private void entry(Node node, Entry entry, boolean isNew) {
        var isLost = now.promised().contains(new Promised(entry, true))
            || now.missingIn(node).stream().anyMatch(missing -> missing.offset() == entry.offset());
        var isOnDisk = entry.offset() < node.log().size() - node.notOnDisk();
        var source = now.nodes().stream().filter(other -> other != node && other.role() == Role.LEADER)
            .filter(leader -> leader.log().contains(entry))
            .map(leader -> rows.left(entry.offset()) + " " + (rows.top(leader.id()) + 8))
            .findFirst().or(() -> now.actors().stream().filter(actor -> actor.name().equals(Actor.PRODUCER)).findFirst()
                .map(now.actors()::indexOf).map(index -> actorLeft(index) + 100 + " " + actorTop(index)));
        rows.entry(node.id(), entry, when(entry.offset() < node.highWatermark(), "committed") + when(isLost, "lost")
            + when(!isOnDisk, "unforced") + when(node.role() == Role.KILLED, "faded"),
            source.orElse(rows.left(entry.offset()) + " " + (rows.top(node.id()) - 16)), isNew);
    }

    /** The label is in the gap above the lower node. A message that passes a node leaves this gap to one between neighbours. */
    private void message(Message message) {
        var lower = Math.max(message.from(), message.to());
        var isFar = Math.abs(message.from() - message.to()) > 1;
        var isTaken = isFar && now.messages().stream()
            .anyMatch(other -> other != message && Math.max(other.from(), other.to()) == lower);
        var x = width - (isFar ? FAR_LANE : NEAR_LANE);
        var start = rows.top(message.from()) + CARD / 2;
        var length = rows.top(message.to()) - rows.top(message.from());
        var head = -9 * Integer.signum(length);
        var label = 7 * message.text().length() + 22;

        svg.part("arrow " + message, "arrow", x, start);
        svg.add("><circle r='3.5'/><path d='M0 0V%d'/><path class='tip' d='M0 %dl-5 %dh10z'/></g>", length + head, length, head);
        svg.part("label " + message, "message", x, rows.top(isTaken ? lower - 1 : lower) - GAP / 2);
        svg.add(" data-from='%d %d'><rect x='%d' y='-11' width='%d' height='22' rx='11'/>", x, start, 14 - label, label)
            .add("<text class='middle' x='%d' y='4.5'>%s</text></g>", 14 - label / 2, message.text());
    }

    /** Returns true if a record has taken the offset of a lost one, which must stay in sight. */
    private boolean hidesLoss(Promised promised) {
        return !promised.isLost()
            && now.promised().stream().anyMatch(other -> other.isLost() && other.entry().offset() == promised.entry().offset());
    }

    private void promised(Promised promised, int y) {
        var offset = promised.entry().offset();
        var key = "promised " + promised.entry() + " at " + offset;
        svg.part(key, "promised" + when(promised.isLost(), "lost"), rows.left(offset), y);
        svg.raw(">");
        if (!before.promised().contains(promised)) {
            svg.raw("<rect class='halo' x='-4' y='-4' width='66' height='34' rx='8'/>");
        }
        svg.add("<rect class='cell' width='58' height='26' rx='5'/><text class='middle' x='29' y='18'>%s</text></g>",
            promised.isLost() ? fitted(promised.value(), 3) + " lost" : fitted(promised.value(), LETTERS));
    }

    private static String when(boolean applies, String word) {
        return applies ? " " + word : "";
    }

    private int actorLeft(int index) {
        return 4 + index % 2 * (width - 8 + ACTOR_GAP) / 2;
    }

    private int actorTop(int index) {
        return 4 + index / 2 * (actorHeight + ACTOR_GAP);
    }
}
