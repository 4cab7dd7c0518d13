package minibroker.share;

import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import minibroker.metadata.MetadataImage;
import minibroker.reconciliation.Partition;
import org.apache.kafka.common.Uuid;

/**
 * Chooses the partitions from which a member fetches. Usually these are all partitions of its topics. But leaders keep state and
 * do work for each pair of a member and a partition. So if members with the same topics (a cohort) would form too many pairs,
 * each gets a section of the partitions, and the sections overlap:
 *
 * <pre>
 *   partitions   0 1 2 3 4 5
 *   member a     ───────
 *   member b         ───────
 *   member c     ───     ───
 * </pre>
 *
 * <p><b>Invariant:</b> each partition has at least two members of the cohort, if there are two, so it is still served when one
 * dies. The result follows from the members and the metadata, and is not stored. Kafka: {@code SimpleAssignor}.
 */
final class ShareAssignor {
    private static final int PAIRS_PER_COHORT = 10_000;
    private static final int FEWEST_READERS = 2;

    private MetadataImage lastImage;
    private List<String> lastTopics;
    private List<Partition> lastPartitions;                         // the next member probably has the same

    /** Returns the numbers of the member's partitions by topic id. */
    Map<Uuid, List<Integer>> assigned(ShareGroup group, String memberId, MetadataImage image) {
        var all = partitionsOf(group.members().get(memberId).topics(), image);
        return Partition.byTopic(section(all, group.rankInCohort(memberId), group.cohortSize(memberId)));
    }

    static <T> List<T> section(List<T> all, int rank, int members) {
        var pairs = Math.max(PAIRS_PER_COHORT, FEWEST_READERS * all.size());
        var length = (pairs + members - 1) / members;
        var first = (int) ((long) rank * all.size() / members);
        return length >= all.size() ? all
                : IntStream.range(first, first + length).mapToObj(i -> all.get(i % all.size())).toList();
    }

    private List<Partition> partitionsOf(List<String> topics, MetadataImage image) {
        if (image != lastImage || topics != lastTopics) {
            lastImage = image;
            lastTopics = topics;
            lastPartitions = topics.stream().flatMap(name -> image.topic(name).stream())
                    .flatMap(topic -> topic.partitions().keySet().stream().map(number -> new Partition(topic.id(), number)))
                    .toList();
        }
        return lastPartitions;
    }
}
