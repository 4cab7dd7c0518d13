package workbook.twosites;

import static brokerfromscratch.testkit.check.Expect.expect;
import static brokerfromscratch.testkit.twosites.SitesByHand.names;

import brokerfromscratch.testkit.twosites.SiteByHand;
import brokerfromscratch.testkit.twosites.SitesByHand;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import org.apache.kafka.common.TopicPartition;
import workbook.twosites.RandomMoves.Move;

/** Two sites with a random history, and a monitor that moves from one to the other. The records themselves are the judge. */
final class RandomFailover {
    private final SitesByHand both = new SitesByHand();

    static RandomMoves<RandomFailover> story() {
        return new RandomMoves<>(RandomFailover::new, List.of("var both = new SitesByHand()"), RandomFailover::moves);
    }

    private static List<Move<RandomFailover>> moves(Random random) {
        var moves = new ArrayList<Move<RandomFailover>>();
        var from = random.nextBoolean() ? "east" : "west";
        var to = from.equals("east") ? "west" : "east";
        for (int number = 1; number <= 120; number++) {
            moves.add(history(from, to, number, random));
        }
        moves.add(Move.of(run -> run.failOver(run.site(from), run.site(to)), """
            var consumer = both.%2$s.consumer()
            new Failover("%1$s", "%2$s", both.%1$s.offsets(), both.syncs).resume(consumer, both.%2$s.partitions())
            both.%2$s.partitions().forEach(p -> System.out.println(p + " " + consumer.position(p)))""", from, to));
        return moves;
    }

    private static Move<RandomFailover> history(String from, String to, int number, Random random) {
        var site = random.nextBoolean() ? from : to;
        int partition = random.nextInt(2);
        int count = random.nextInt(1, 4);
        var name = (partition == 0 ? "a" : "b") + number;
        var read = site.equals(from) ? Reading.TOPIC : Reading.copyFrom(to);
        var old = site.equals(to) ? Reading.TOPIC : Reading.copyFrom(from);
        return switch (random.nextInt(20)) {
            case 0, 1 -> Move.of(run -> run.site(site).marker(partition), "both.%s.marker(%d)", site, partition);
            case 2, 3, 4, 5 -> Move.of(run -> run.site(site).mirror(partition, count), "both.%s.mirror(%d, %d)", site, partition,
                count);
            case 6 -> Move.of(run -> run.site(site).mirrorAgain(partition, count), "both.%s.mirrorAgain(%d, %d)", site, partition,
                count);
            case 7, 8, 9 -> Move.of(run -> run.site(site).sync(partition), "both.%s.sync(%d)", site, partition);
            case 10, 11 -> Move.of(run -> run.site(from).read(read, partition, count), "both.%s.read(\"%s\", %d, %d)", from, read,
                partition, count);
            case 12 -> Move.of(run -> run.site(to).deleteOldest(old, partition), "both.%s.deleteOldest(\"%s\", %d)", to, old,
                partition);
            default -> Move.of(run -> run.site(site).write(name), "both.%s.write(\"%s\")", site, name);
        };
    }

    private SiteByHand site(String name) {
        return name.equals("east") ? both.east : both.west;
    }

    private void failOver(SiteByHand from, SiteByHand to) {
        var consumer = to.consumer();
        new Failover(from.name(), to.name(), from.offsets(), List.copyOf(both.syncs)).resume(consumer, to.partitions());
        for (var partition : to.partitions()) {
            var isCopy = !partition.topic().equals(Reading.TOPIC);
            var before = new TopicPartition(isCopy ? Reading.TOPIC : Reading.copyFrom(to.name()), partition.partition());
            long offset = from.offsets().getOrDefault(before, -1L);
            long position = consumer.position(partition);
            var picture = "%s%n%s%nThe offset at %s was %s, and the position at %s is %d.".formatted(from.show(before),
                to.show(partition), from.name(), offset < 0 ? "missing" : offset, to.name(), position);

            long start = consumer.beginningOffsets(List.of(partition)).get(partition);
            long end = consumer.endOffsets(List.of(partition)).get(partition);
            expect("the position", position).toSatisfy(start <= position && position <= end, start + " to " + end,
                picture + " The partition does not have it, so the consumer would jump to the end.");

            var read = new HashSet<>(from.records(before).headMap(offset).values());
            read.addAll(to.records(partition).tailMap(position).values());
            expect("the readings that are skipped", names(to.records(partition).values().stream()
                .filter(reading -> !read.contains(reading)).toList())).toBe(List.of(), picture);

            long proven = proven((isCopy ? from : to).name(), partition.partition(), isCopy, offset);
            expect("how far the consumer goes back", position).toSatisfy(position >= proven, "at most to " + proven,
                picture + " A sync proves that it has read more.");
        }
    }

    private long proven(String site, int partition, boolean isCopy, long offset) {
        return both.syncs.stream().filter(sync -> sync.site().equals(site) && sync.partition() == partition)
            .map(sync -> isCopy ? sync : sync.reversed()).filter(sync -> sync.upstreamOffset() <= offset)
            .max(Comparator.comparingLong(OffsetSync::upstreamOffset))
            .map(sync -> sync.downstreamOffset() + (sync.upstreamOffset() == offset ? 0 : 1)).orElse(0L);
    }
}
