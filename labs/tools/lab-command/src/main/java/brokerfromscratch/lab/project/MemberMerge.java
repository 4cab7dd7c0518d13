package brokerfromscratch.lab.project;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * Applies to one of the reader's members what has changed between two versions of ours, statement by statement. The two
 * overlap if both change the same statement. If both add something in the same place, the reader's lines come first.
 */
final class MemberMerge {
    /** Our statements that take the place of the reader's, from one index up to another. */
    record Change(int from, int to, List<Statement> fresh) {}

    private final List<Statement> theirs;
    private final List<Statement> base;
    private final int[] toTheirs;
    private final List<Change> changes = new ArrayList<>();
    private Statement overlap;                      // null if there is none

    /** @param isStale decides whether to rewrite the reader's statement, given one of ours with the same code */
    MemberMerge(List<Statement> theirs, List<Statement> base, List<Statement> next, IsStale isStale) {
        this.theirs = theirs;
        this.base = base;
        toTheirs = Statement.align(base, theirs);
        var toNext = Statement.align(base, next);
        for (int from = 0, to = 0, done = 0; to <= base.size(); to++) {
            var counterpart = to < base.size() ? toNext[to] : next.size();
            if (counterpart >= 0) {
                replace(from, to, next.subList(done, counterpart));
                if (to < base.size()) {
                    update(to, next.get(counterpart), isStale);
                }
                from = to + 1;
                done = counterpart + 1;
            }
        }
    }

    interface IsStale {
        boolean test(Statement theirs, Statement base, Statement next);
    }

    private void update(int index, Statement fresh, IsStale isStale) {
        var at = toTheirs[index];
        if (!base.get(index).code().equals(fresh.code())) {
            replace(index, index + 1, List.of(fresh));
        } else if (at >= 0 && theirs.get(at).code().equals(fresh.code())
                && isStale.test(theirs.get(at), base.get(index), fresh)) {
            changes.add(new Change(at, at + 1, List.of(fresh)));
        }
    }

    /** Replaces a range of the base, which may be empty. The reader's version of it lies between the nearest pairs around it. */
    private void replace(int from, int to, List<Statement> fresh) {
        var first = Arrays.stream(toTheirs, 0, from).max().orElse(-1) + 1;
        var end = Arrays.stream(toTheirs, to, base.size()).filter(index -> index >= 0).min().orElse(theirs.size());
        var between = Statement.keysOf(theirs.subList(first, end));
        var removed = Statement.keysOf(base.subList(from, to));
        var onlyAdds = from == to;
        var onlyRemoves = !onlyAdds && fresh.isEmpty();
        var found = onlyAdds ? -1 : Collections.indexOfSubList(between, removed);
        var hasSameChange = onlyRemoves ? between.isEmpty() : Collections.indexOfSubList(between, Statement.keysOf(fresh)) >= 0;
        var hasNextStatement = to == base.size() || toTheirs[to] >= 0;
        if (found >= 0) {
            changes.add(new Change(first + found, first + found + removed.size(), fresh));
        } else if (hasSameChange) {
            return;
        } else if (onlyAdds && hasNextStatement) {
            changes.add(new Change(end, end, fresh));                           // directly before that statement
        } else if (onlyAdds && toTheirs[from - 1] >= 0) {
            changes.add(new Change(first, first, fresh));                       // directly after the previous one
        } else if (overlap == null) {
            overlap = theirs.subList(first, end).stream().filter(each -> !removed.contains(each.key())).findFirst()
                .orElse(theirs.get(Math.max(0, first - 1)));
        }
    }

    /** Returns the reader's statement at the first overlap. If there is one, the changes are incomplete. */
    Optional<Statement> overlap() {
        return Optional.ofNullable(overlap);
    }

    List<Change> changes() {
        return changes;
    }
}
