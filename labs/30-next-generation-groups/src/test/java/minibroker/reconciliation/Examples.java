package minibroker.reconciliation;

import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;

/** Short ways to write the values of this lab. The ids of the two topics begin with their names. */
final class Examples {
    static final Optional<Set<Partition>> NO_REPORT = Optional.empty();
    static final Set<Partition> NOTHING = Set.of();

    private static final String READINGS = "readingsAAAAAAAAAAAAAA";
    private static final String WARNINGS = "warningsAAAAAAAAAAAAAA";

    private Examples() {}

    static Set<Partition> readings(int... numbers) {
        return Partition.sorted(IntStream.of(numbers).mapToObj(number -> partition(READINGS, number)).toList());
    }

    /** Returns a partition for each character: the digits stand for readings, and a, b, c for warnings-0, 1 and 2. */
    static Set<Partition> of(String text) {
        return Partition.sorted(text.chars()
            .mapToObj(each -> each < 'a' ? partition(READINGS, each - '0') : partition(WARNINGS, each - 'a')).toList());
    }

    static Set<Partition> warnings(int... numbers) {
        return Partition.sorted(IntStream.of(numbers).mapToObj(number -> partition(WARNINGS, number)).toList());
    }

    static Set<Partition> both(Set<Partition> some, Set<Partition> others) {
        return Partition.sorted(Stream.concat(some.stream(), others.stream()).toList());
    }

    static Optional<Set<Partition>> owns(Set<Partition> partitions) {
        return Optional.of(partitions);
    }

    /** Each partition has its own Uuid object, as those from different requests have. */
    private static Partition partition(String topicId, int number) {
        return new Partition(Uuid.fromString(topicId), number);
    }
}
