package brokerfromscratch.book.scripts;

import brokerfromscratch.recording.Logs;
import brokerfromscratch.recording.Logs.Entry;
import brokerfromscratch.recording.Logs.Node;
import brokerfromscratch.recording.Logs.Promised;
import brokerfromscratch.recording.Logs.Role;
import brokerfromscratch.recording.Message;
import brokerfromscratch.recording.Scene;
import brokerfromscratch.recording.Stage;
import brokerfromscratch.testkit.quorum.QuorumByHand;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The three nodes of {@code lab jshell 18}, with the finished classes. No time passes between their moves. */
final class Quorum implements Stage {
    private static final List<Integer> IDS = List.of(1, 2, 3);

    private final QuorumByHand nodes;
    private List<Message> messages = List.of();            // of the last move

    Quorum(boolean isNaive) {
        nodes = new QuorumByHand(isNaive);
    }

    void elect(int id) {
        var votes = nodes.votesFor(id);
        nodes.elect(id);
        messages = IDS.stream().filter(voter -> voter != id)
            .map(voter -> new Message(voter, id, votes.contains(voter) ? "vote" : "no vote")).toList();
    }

    void write(String value) {
        nodes.write(value);
        messages = List.of();
    }

    void fetch(int id) {
        var before = node(id).log();
        nodes.fetch(id);
        var copied = node(id).log().stream().filter(entry -> !before.contains(entry)).map(Entry::value);
        messages = List.of(new Message(nodes.leader(), id, "answer: " + copied.collect(Collectors.joining(" "))));
    }

    @Override
    public Scene next(Predicate<Scene> isWanted) {
        var all = IDS.stream().map(this::node).toList();
        var furthest = all.stream().max(Comparator.comparingInt(Node::highWatermark)).orElseThrow();
        var committed = furthest.log().stream().limit(furthest.highWatermark())
            .map(entry -> new Promised(entry, !node(nodes.leader()).log().contains(entry))).toList();
        return new Logs("node", all, messages, "committed", committed);
    }

    private Node node(int id) {
        var words = nodes.records(id);
        var log = IntStream.range(0, words.size()).mapToObj(offset -> new Entry(offset, words.get(offset).replaceAll("\\d", ""),
            Integer.parseInt(words.get(offset).replaceAll("\\D", "")))).toList();
        var role = id == nodes.leader() ? Role.LEADER : Role.FOLLOWER;
        return new Node(id, role, nodes.epoch(), false, log, nodes.highWatermark(id));
    }
}
