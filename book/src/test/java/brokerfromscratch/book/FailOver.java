package brokerfromscratch.book;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * The counts that are the same in every run of a transcript with {@code %failover}, whichever broker happens to lead.
 *
 * @param leaders how many different brokers lead a partition before the failure
 * @param moved   how many partitions have another leader afterwards
 */
record FailOver(int leaders, long moved) {
    private static final Pattern IDS = Pattern.compile("==> \\[([\\d, ]+)]");

    /** Returns true if both texts have the same counts. Each must show two lists of leaders: before and after. */
    static boolean agrees(List<String> printed, List<String> came) {
        return in(printed).isPresent() && in(printed).equals(in(came));
    }

    private static Optional<FailOver> in(List<String> lines) {
        var lists = IDS.matcher(String.join("\n", lines)).results().map(found -> List.of(found.group(1).split(", "))).toList();
        if (lists.size() != 2 || lists.get(0).size() != lists.get(1).size()) {
            return Optional.empty();
        }
        var before = lists.get(0);
        var after = lists.get(1);
        var moved = IntStream.range(0, before.size()).filter(index -> !before.get(index).equals(after.get(index))).count();
        return Optional.of(new FailOver(Set.copyOf(before).size(), moved));
    }
}
