package minibroker.reconciliation;

import brokerfromscratch.testkit.ClusterKind;
import java.util.Map;
import minibroker.reconciliation.SlowGroup.Way;

/** {@code lab break 30}: one busy member stops a whole classic group. */
final class ItBreaks {
    private ItBreaks() {}

    public static void main(String[] arguments) throws Exception {
        System.out.println("m1 and m2 read three partitions each. m3 joins while m2 is busy for 2 seconds.");
        var settings = Map.of("group.initial.rebalance.delay.ms", "0", "offsets.topic.num.partitions", "1");
        try (var cluster = ClusterKind.IN_JVM.start(settings)) {
            var groups = SlowGroup.play(cluster, Way.EAGER, Way.COOPERATIVE);
            System.out.println();
            SlowGroup.HEADINGS.forEach(System.out::println);
            groups.forEach(System.out::println);
        }
        System.out.println();
        System.out.println("Nothing is wrong with m1 and m3. They wait for m2, because a rebalance needs all members.");
    }
}
