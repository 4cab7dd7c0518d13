package brokerfromscratch.playground;

import brokerfromscratch.playground.Challenge.Rules;
import brokerfromscratch.playground.ClusterScene.Link;
import brokerfromscratch.playground.ClusterScene.State;
import brokerfromscratch.playground.Move.Kind;
import java.util.ArrayList;
import java.util.List;

/** The buttons for faults and repairs. Each keeps its place, and turns into its repair while its fault lasts. */
final class Controls {
    /** {@code label} is short enough for a third of a phone, and {@code name} is the same for a screen reader, in full. */
    record Button(String label, String name, Move move) {}

    /** @param isColumn true for the buttons of one broker */
    record Group(String title, boolean isColumn, List<Button> buttons) {}

    private Controls() {}

    static boolean isPossible(Move move, ClusterScene scene) {
        var cuts = scene.network().cuts();
        return switch (move.kind()) {
            case STEP, NEXT, WAIT -> true;
            case SEND -> scene.writes().records() < Readings.MOST;
            case LOSE_RECORD, LOSE_COPY, LOSE_RESPONSE -> !scene.network().planned().contains(move.kind());
            case KILL -> !scene.node(move.first()).isDown();
            case POWER -> scene.node(move.first()).state() != State.WITHOUT_POWER;
            case START -> scene.node(move.first()).isDown();
            case PAUSE -> !scene.node(move.first()).isSilent();
            case RESUME -> scene.node(move.first()).state() == State.PAUSED;
            case ISOLATE -> !cuts.containsAll(Link.toOtherBrokers(move.first()));
            case REJOIN -> cuts.containsAll(Link.toOtherBrokers(move.first()));
            case CUT -> !cuts.contains(move.link());
            case HEAL -> cuts.contains(move.link());
        };
    }

    /** Returns the groups that have a button in this challenge. */
    static List<Group> of(Rules rules, ClusterScene scene) {
        var groups = new ArrayList<Group>();
        Cluster.IDS.forEach(id -> groups.add(new Group("Broker " + id, true, List.of(
            either(scene, forBroker("Start", Kind.START, id), forBroker("Kill", Kind.KILL, id)),
            either(scene, forBroker("Resume", Kind.RESUME, id), forBroker("Pause", Kind.PAUSE, id)),
            forBroker("Cut power", Kind.POWER, id),
            either(scene, forBroker("Reconnect", Kind.REJOIN, id), forBroker("Cut off", Kind.ISOLATE, id))))));
        groups.add(new Group("Link between brokers", false, forLinks(Move.LINKS.subList(0, 3), scene)));
        groups.add(new Group("Link from the producer", false, forLinks(Move.LINKS.subList(3, 6), scene)));
        groups.add(new Group("Lose the next", false,
            List.of(toLose("record", Kind.LOSE_RECORD), toLose("copy", Kind.LOSE_COPY), toLose("response", Kind.LOSE_RESPONSE))));
        return groups.stream().map(group -> new Group(group.title(), group.isColumn(),
                group.buttons().stream().filter(button -> rules.offers(button.move().kind())).toList()))
            .filter(group -> !group.buttons().isEmpty()).toList();
    }

    private static Button either(ClusterScene scene, Button repair, Button fault) {
        return isPossible(repair.move(), scene) ? repair : fault;
    }

    private static Button forBroker(String label, Kind kind, int id) {
        return new Button(label, label + (kind == Kind.POWER ? " of" : "") + " broker " + id, new Move(kind, id, 0));
    }

    private static List<Button> forLinks(List<Link> links, ClusterScene scene) {
        return links.stream().map(link -> either(scene, forLink("Heal", Kind.HEAL, link), forLink("Cut", Kind.CUT, link)))
            .toList();
    }

    private static Button forLink(String verb, Kind kind, Link link) {
        var label = verb + (link.first() == ClusterScene.PRODUCER ? " to " : " " + link.first() + "–") + link.second();
        return new Button(label, label + ": the link between " + Words.ends(link), new Move(kind, link.first(), link.second()));
    }

    private static Button toLose(String what, Kind kind) {
        return new Button(what, "Lose the next " + what, new Move(kind, 0, 0));
    }
}
