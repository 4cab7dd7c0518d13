package minibroker.runtime;

import brokerfromscratch.testkit.check.CheckFailure;
import java.util.ArrayList;
import java.util.List;

/** The names of the events that ran, in order. If there are too many, the check fails instead of running for ever. */
final class Journal {
    private static final int MOST = 500;

    private final List<String> names = new ArrayList<>();

    /** Returns an event that adds its name to this journal. */
    Runnable event(String name) {
        return () -> add(name);
    }

    void add(String name) {
        names.add(name);
        if (names.size() > MOST) {
            throw new CheckFailure("the events that ran in one turn", "a few", "more than " + MOST + "; the last one is " + name,
                "Each turn must end, or the broker never looks at the network again.");
        }
    }

    /** Returns the names since the last call. */
    List<String> ran() {
        var all = List.copyOf(names);
        names.clear();
        return all;
    }
}
