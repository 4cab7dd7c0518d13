package minibroker.quorum;

import brokerfromscratch.testkit.quorum.QuorumByHand;
import java.util.List;
import java.util.function.Function;

/** {@code lab diagnose 18}: shows the logs of three nodes, up to the first move that breaks an invariant. */
final class Puzzle {
    private static final List<Function<QuorumByHand, String>> MOVES = List.of(
        nodes -> nodes.elect(2), nodes -> nodes.elect(1), nodes -> nodes.write("a"), nodes -> nodes.elect(2),
        nodes -> nodes.fetch(3), nodes -> nodes.elect(1), nodes -> nodes.fetch(3), nodes -> nodes.fetch(3),
        nodes -> nodes.fetch(3), nodes -> nodes.fetch(3), nodes -> nodes.fetch(2), QuorumByHand::snapshot,
        nodes -> nodes.write("b"), nodes -> nodes.fetch(2), nodes -> nodes.fetch(2), QuorumByHand::settle);

    private Puzzle() {}

    public static void main(String[] arguments) {
        System.out.println("a2 is the record a of epoch 2, and * begins an epoch. A node has committed what is in ( ).");
        System.out.println("Records in [ ] are in a snapshot. A record with ? is not on disk yet.");
        System.out.println();
        System.out.println(QuorumByHand.HEADING);
        var nodes = new QuorumByHand(false);
        for (int i = 0; i < MOVES.size() && nodes.damage().isEmpty(); i++) {
            var event = MOVES.get(i).apply(nodes);
            System.out.println(nodes + event);
        }
    }
}
