package brokerfromscratch.playground.replication;

import static brokerfromscratch.playground.replication.NodeIds.BROKERS;

import brokerfromscratch.playground.game.Game;
import brokerfromscratch.playground.replication.ClusterScene.State;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/** Notes the state after each step of a game, without {@link GameHistory}. It reads the records from the brokers' disks. */
final class Witness {
    private static final String FOLDER = "readings-0";

    /** @param files the letters in each broker's segments */
    record Moment(ClusterScene scene, List<List<String>> files, int atMs) {
        List<Integer> holders(String letter) {
            return BROKERS.stream().filter(id -> files.get(id - 1).contains(letter)).toList();
        }
    }

    private final List<Moment> moments = new ArrayList<>();

    void note(Game game) {
        var cluster = ((ClusterBoard) game.board()).cluster;
        moments.add(new Moment(PlaygroundTest.scene(game), BROKERS.stream().map(id -> letters(cluster.machine(id))).toList(),
            game.now().atMs()));
    }

    private static List<String> letters(Machine machine) {
        var disk = machine.node.disk();
        var letters = new ArrayList<String>();
        disk.plugIn();
        try {
            for (var name : disk.exists(FOLDER) ? disk.list(FOLDER) : List.<String>of()) {
                if (name.endsWith(".log")) {
                    var file = disk.open(FOLDER + "/" + name);
                    var bytes = ByteBuffer.allocate((int) file.size());
                    file.read(bytes, 0);
                    file.release();
                    letters.addAll(Readings.lettersIn(bytes.array()));
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return letters;
    }

    Moment last() {
        return moments.get(moments.size() - 1);
    }

    ClusterScene now() {
        return last().scene();
    }

    Moment previous() {
        return moments.get(moments.size() - 2);
    }

    boolean ever(Predicate<Moment> held) {
        return moments.stream().anyMatch(held);
    }

    /** Returns true if this held for a moment and the next one. */
    boolean everBetween(BiPredicate<Moment, Moment> held) {
        return IntStream.range(1, moments.size()).anyMatch(i -> held.test(moments.get(i - 1), moments.get(i)));
    }

    boolean hasNotTalkedForTwoSeconds(int one, int other) {
        return !everBetween((from, to) -> to.atMs() > last().atMs() - 2_000 && from.scene().canTalk(one, other));
    }

    /** Returns true if a broker had a record when it lost power, and afterwards had it, or not. */
    boolean lostPowerWith(int id, String letter, boolean isKept) {
        return everBetween((from, to) -> from.holders(letter).contains(id) && to.holders(letter).contains(id) == isKept
            && to.scene().node(id).state() == State.WITHOUT_POWER);
    }
}
