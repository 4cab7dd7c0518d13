package brokerfromscratch.lab.classroom.deciding;

import brokerfromscratch.lab.classroom.running.Grade;
import java.util.Comparator;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.stream.Stream;

/**
 * Decides everybody's mark in one lab, from nothing but that lab's versions and its option.
 *
 * <ol>
 *   <li>A hand-in counts in the lab that it was made for, and for everybody who signs it.
 *   <li>Every version is kept, and a person's best one counts.
 *   <li>With homework, later files count, too, except for a person whose new partner had handed in this lab without them.
 * </ol>
 *
 * <p>{@link Corrections} overrule that, and {@link Book} stores the marks, so that a run changes only those of its own lab.
 */
public record Marks(List<Version> versions, boolean withHomework) {
    /** In a tie, a file that could be checked wins, then one for this lab, the one with the fewest people, and the last. */
    public static final Comparator<Version> BY_MERIT = Comparator.comparing(Version::grade, Grade.BY_MERIT)
        .thenComparing(version -> version.grade().hasResults()).thenComparing(version -> version.grade().isForItsLab())
        .thenComparingInt(version -> -version.people().size()).thenComparing(version -> version.grade().origin().time())
        .thenComparing(version -> version.grade().origin().hash());

    /** Returns the position of each person's best version. */
    public SortedMap<Integer, Integer> decide() {
        var best = new TreeMap<Integer, Integer>();
        for (int position = 0; position < versions.size(); position++) {
            for (var person : versions.get(position).people()) {
                if (countsFor(person, versions.get(position))) {
                    best.merge(person, position, BinaryOperator.maxBy(Comparator.comparing(versions::get, BY_MERIT)));
                }
            }
        }
        return best;
    }

    /** Returns the versions that can be somebody's mark in this lab. */
    List<Version> competing() {
        return versions.stream().filter(each -> each.grade().isForItsLab() || each.inherited() || isHomework(each)).toList();
    }

    private boolean isHomework(Version version) {
        return withHomework && version.grade().isLater();
    }

    private boolean countsFor(int person, Version version) {
        if (version.grade().isForItsLab() || version.inherited()) {
            return true;
        }
        return isHomework(version) && newPartners(person, version).isEmpty();
    }

    /**
     * Returns the person's partners, in this later file or in one before it, who had handed in this lab, but never with them.
     * Their answers stay in the person's project even after the pair has parted.
     */
    List<Integer> newPartners(int person, Version later) {
        var upToThen = versions.stream().filter(each -> each.grade().isLater() && each.people().contains(person)
            && each.grade().origin().madeFor().compareTo(later.grade().origin().madeFor()) < 0);
        return Stream.concat(upToThen, Stream.of(later)).flatMap(each -> each.people().stream()).distinct()
            .filter(partner -> haveHandedIn(List.of(partner)) && !haveHandedIn(List.of(partner, person))).toList();
    }

    private boolean haveHandedIn(List<Integer> together) {
        return versions.stream()
            .anyMatch(each -> each.people().containsAll(together) && each.grade().isForItsLab() && !each.grade().isRejected());
    }
}
