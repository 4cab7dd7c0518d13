package minibroker.reconciliation;

import java.util.Collection;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import org.pcollections.TreePMap;

/**
 * The subscriptions of a group, each a sorted list of topic names. Usually all members have the same one, so it is kept once, and
 * its topics are counted only when its first member joins or its last one leaves. Immutable.
 */
public final class Subscriptions {
    public static final Subscriptions NONE =
            new Subscriptions(new Counts<>(TreePMap.<List<String>, Integer>empty(Subscriptions::compare)), Counts.empty());

    private final Counts<List<String>> lists;
    private final Counts<String> topics;                            // how many different lists contain each

    private Subscriptions(Counts<List<String>> lists, Counts<String> topics) {
        this.lists = lists;
        this.topics = topics;
    }

    /** Returns the subscriptions after one has changed. {@code before} is null for a new one, and {@code after} at its end. */
    public Subscriptions replace(List<String> before, List<String> after) {
        var newLists = lists.replace(before, after);
        var ended = before != null && newLists.of(before) == 0 ? before : List.<String>of();
        var begun = after != null && lists.of(after) == 0 ? after : List.<String>of();
        return new Subscriptions(newLists, topics.plusAll(ended, -1).plusAll(begun, 1));
    }

    /** Returns an equal list that shares memory: the list of another member if possible, and otherwise at least the names. */
    public List<String> shared(List<String> names) {
        var known = lists.byKey().ceilingKey(names);
        return names.equals(known) ? known : List.of(names.stream().map(String::intern).toArray(String[]::new));
    }

    /** Returns how many members have exactly this subscription. */
    public int count(List<String> names) {
        return lists.of(names);
    }

    /** Returns the topics of all subscriptions, sorted. */
    public Set<String> topics() {
        return topics.byKey().keySet();
    }

    /** Returns false if the topics are certainly still those of {@code earlier}. It does not need to compare them. */
    public boolean mayDifferFrom(Subscriptions earlier) {
        return topics != earlier.topics;
    }

    /** Orders sorted collections. Unlike hashing, this takes no time for a collection that many members share. */
    static <T extends Comparable<T>> int compare(Collection<T> one, Collection<T> other) {
        var order = Integer.compare(one.size(), other.size());
        for (Iterator<T> left = one.iterator(), right = other.iterator(); one != other && order == 0 && left.hasNext();) {
            order = left.next().compareTo(right.next());
        }
        return order;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Subscriptions that && lists.equals(that.lists);
    }

    @Override
    public int hashCode() {
        return lists.hashCode();
    }
}
