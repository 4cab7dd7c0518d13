package ownbroker.checks.rules;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** A journal, as the terms of its entries. */
record Terms(List<Integer> all) {
    static final Terms NONE = new Terms(List.of());
    private static final int LONGEST_RUN_SHOWN = 6;

    int size() {
        return all.size();
    }

    /** Returns the term of the entry before this index, or 0. */
    int before(int index) {
        return index == 0 ? 0 : all.get(index - 1);
    }

    int last() {
        return before(size());
    }

    Terms upTo(int end) {
        return new Terms(all.subList(0, end));
    }

    Terms plus(int term, int count) {
        var longer = new ArrayList<>(all);
        longer.addAll(Collections.nCopies(count, term));
        return new Terms(longer);
    }

    /** Returns how many entries at the beginning are the same in both journals. */
    int commonWith(Terms other) {
        var count = 0;
        while (count < Math.min(size(), other.size()) && all.get(count).equals(other.all.get(count))) {
            count++;
        }
        return count;
    }

    @Override
    public String toString() {
        var words = new ArrayList<String>();
        for (int index = 0; index < size(); ) {
            var term = all.get(index);
            var run = (int) all.stream().skip(index).takeWhile(term::equals).count();
            words.addAll(run > LONGEST_RUN_SHOWN ? List.of(term + " (" + run + " times)") : Collections.nCopies(run, "" + term));
            index += run;
        }
        return "[" + String.join(" ", words) + "]";
    }
}
