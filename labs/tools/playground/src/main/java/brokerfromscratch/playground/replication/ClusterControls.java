package brokerfromscratch.playground.replication;

import static brokerfromscratch.playground.replication.NodeIds.BROKERS;
import static brokerfromscratch.playground.replication.NodeIds.CONSUMER;
import static brokerfromscratch.playground.replication.NodeIds.NONE;

import brokerfromscratch.playground.game.Board.Controls;
import brokerfromscratch.playground.game.Board.Offer;
import brokerfromscratch.playground.game.Board.Thing;
import brokerfromscratch.playground.game.Guide;
import brokerfromscratch.playground.game.Words;
import brokerfromscratch.playground.replication.ClusterScene.State;
import brokerfromscratch.playground.replication.Message.Type;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** The moves that are possible now, and the things in the picture that offer them. A repair takes the place of its fault. */
record ClusterControls(ClusterRules rules, ClusterScene scene, List<Move> made, boolean isQuiet, boolean isWon) {
    boolean isPossible(Move move) {
        return fits(move) && rules.offers(move.action()) && rules.objection(move, made).isEmpty()
            && rules.guide().allows(move.toString(), made.size(), isQuiet);
    }

    private boolean fits(Move move) {
        var cuts = scene.network().cuts();
        return switch (move.action()) {
            case SEND -> scene.writes().records() < Readings.MOST;
            case LOSE_RECORD, LOSE_COPY, LOSE_RESPONSE -> !scene.network().planned().contains(move.action());
            case KILL -> !scene.node(move.first()).isDown();
            case POWER -> scene.node(move.first()).state() != State.WITHOUT_POWER;
            case START -> scene.node(move.first()).isDown();
            case PAUSE -> !scene.node(move.first()).isSilent();
            case RESUME -> scene.node(move.first()).state() == State.PAUSED;
            case ISOLATE -> !cuts.containsAll(Link.toOtherBrokers(move.first()));
            case REJOIN -> cuts.containsAll(Link.toOtherBrokers(move.first()));
            case CUT -> !cuts.contains(move.link());
            case HEAL -> cuts.contains(move.link());
            case DROP -> scene.network().first(move.first(), move.second()).filter(it -> it.type() != Type.LEAVING).isPresent();
        };
    }

    Controls controls() {
        if (!rules.guide().isEmpty()) {
            return guided();
        }
        var things = new ArrayList<Thing>();
        things.add(thing("producer", "the producer", Stream.of(Move.SEND)));
        BROKERS.forEach(id -> things.add(broker(id)));
        Link.CUTTABLE.forEach(link -> things.add(thing(link.key(), link.inWords(), movesOf(link))));
        scene.network().shown().stream().filter(each -> each.to() != CONSUMER).forEach(each -> things.add(message(each)));
        things.removeIf(thing -> thing.offers().isEmpty());
        return new Controls(List.of(offer(Move.SEND)), things, prompt(), false);
    }

    /** Returns the guide's one button. If its move is about a broker, the reader can click that broker, too. */
    private Controls guided() {
        var prompt = rules.guide().current(made.size(), isQuiet);
        if (prompt.isEmpty() || isWon) {
            return Guide.FINISHED;
        }
        var target = Move.named(prompt.get().move()).orElseThrow().first();
        return prompt.get().controls(isQuiet, isQuiet && BROKERS.contains(target) ? List.of(broker(target)) : List.of());
    }

    private String prompt() {
        var planned = scene.network().planned().stream().map(action -> action.word().replace("lose-", "")).toList();
        if (!planned.isEmpty()) {
            return "The next " + Words.listed(planned) + " will be lost.";
        }
        return fits(Move.SEND) ? "Click " + clickable() + "." : "No letters are left.";
    }

    private String clickable() {
        if (!rules.offers(Action.KILL)) {
            return "a link or a message";
        }
        if (rules.offers(Action.CUT)) {
            return rules.offers(Action.DROP) ? "a broker, link or message" : "a broker or a link";
        }
        return rules.offers(Action.DROP) ? "a broker or a message" : "a broker";
    }

    private Thing broker(int id) {
        return thing("node " + id, "broker " + id,
            Stream.of(Action.START, Action.RESUME, Action.REJOIN, Action.KILL, Action.POWER, Action.PAUSE, Action.ISOLATE)
                .map(action -> new Move(action, id, 0)));
    }

    /** A loss is planned on a link of the leader, where the next message will be; without a leader, on any. */
    private Stream<Move> movesOf(Link link) {
        var leader = link.isFromClient() ? scene.writes().leader() : scene.leadership().leader();
        var losses = link.isFromClient() ? Stream.of(Action.LOSE_RECORD, Action.LOSE_RESPONSE) : Stream.of(Action.LOSE_COPY);
        var isUsed = leader == NONE || leader == link.first() || leader == link.second();
        return Stream.concat(Stream.of(Action.HEAL, Action.CUT).map(action -> new Move(action, link.first(), link.second())),
            losses.filter(action -> isUsed).map(action -> new Move(action, 0, 0)));
    }

    /** A message covers the middle of its link, so it offers the link's moves, too. */
    private Thing message(Message message) {
        return thing(message.key(), message.plain(),
            Stream.concat(Stream.of(new Move(Action.DROP, message.from(), message.to())), movesOf(message.link())));
    }

    private Thing thing(String key, String name, Stream<Move> moves) {
        return new Thing(key, Words.capital(name),
            moves.filter(move -> rules.offers(move.action()) && fits(move)).map(this::offer).toList());
    }

    private Offer offer(Move move) {
        return switch (move.action()) {
            case SEND -> offer(move, "Send a record", "");
            case LOSE_RECORD -> offer(move, "Lose the next record", "The broker never gets it.");
            case LOSE_COPY -> offer(move, "Lose the next copy", "Whichever follower it is for.");
            case LOSE_RESPONSE -> offer(move, "Lose the next response", "The producer never gets it.");
            case KILL -> offer(move, "Kill", "The process ends; its files stay.");
            case POWER -> offer(move, "Cut the power", "What is only in memory is gone.");
            case START -> offer(move, "Start", "With what is in its files.");
            case PAUSE -> offer(move, "Pause the process", "As a long garbage collection does.");
            case RESUME -> offer(move, "Resume", "");
            case ISOLATE -> offer(move, "Cut off", "From the other brokers only.");
            case REJOIN -> offer(move, "Reconnect", "");
            case CUT -> offer(move, "Cut the link", "Neither end is told.");
            case HEAL -> offer(move, "Heal the link", "");
            case DROP -> offer(move, "Lose this message", "Its connection breaks.");
        };
    }

    private Offer offer(Move move, String label, String effect) {
        var objection = rules.objection(move, made);
        return new Offer(label, objection.isEmpty() ? effect : objection, move.toString(), move.action().isRepair());
    }
}
