package brokerfromscratch.playground.groups;

import brokerfromscratch.playground.game.Board.Controls;
import brokerfromscratch.playground.game.Board.Offer;
import brokerfromscratch.playground.game.Board.Thing;
import brokerfromscratch.playground.game.Words;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/** The buttons below the picture, and the menus of its parts. */
final class GroupControls {
    private GroupControls() {}

    static Controls of(GroupScene scene) {
        var things = new ArrayList<Thing>();
        IntStream.range(0, Reading.KEYS.size()).forEach(key -> things.add(key(key)));
        scene.consumers().forEach(each -> things.add(consumer(each.id(), scene)));
        var newcomer = new Move(Action.START, scene.consumers().size() + 1);
        if (scene.rules().allow(newcomer, scene)) {
            things.add(new Thing("new consumer", "Add a consumer",
                List.of(new Offer("Add a consumer", "", newcomer.toString(), true))));
        }
        if (scene.rules().allow(Move.ADD_PARTITION, scene)) {
            things.add(new Thing("new partition", "Add a partition", List.of(offer(Move.ADD_PARTITION))));
        }
        var send = new Move(Action.SEND, 0);
        var button = new Offer(Words.capital(send.inWords()), "", send.toString(), false);
        return new Controls(List.of(button), things, "Or click a key or a consumer.", false);
    }

    private static Thing key(int key) {
        var offers = List.of(offer(new Move(Action.SEND, key)), offer(new Move(Action.BURST, key)));
        return new Thing("key " + key, "The key " + Reading.KEYS.get(key), offers);
    }

    private static Thing consumer(int id, GroupScene scene) {
        var moves = Move.ALL.stream()
            .filter(move -> !move.action().sends() && move.target() == id && scene.rules().allow(move, scene));
        return new Thing("consumer " + id, "Consumer " + id, moves.map(GroupControls::offer).toList());
    }

    private static Offer offer(Move move) {
        var word = move.toString();
        return switch (move.action()) {
            case SEND -> new Offer("Send a record", "A key has room for " + GroupSetup.MOST_PER_KEY + " in a game", word, true);
            case BURST -> new Offer("Send three records", "They arrive together", word, true);
            case ADD_PARTITION -> new Offer("Add a partition", "Kafka cannot remove it again", word, true);
            case START -> new Offer("Start", "A new process joins the group", word, true);
            case STOP -> new Offer("Stop", "It finishes its batch, and closes", word, false);
            case CRASH -> new Offer("Crash", "It ends now, and tells nobody", word, false);
            case SLOW -> new Offer("Slow down", GroupSetup.SLOW_SECONDS + " seconds for each record", word, false);
            case FAST -> new Offer("Speed up", "One second for each record", word, true);
        };
    }
}
