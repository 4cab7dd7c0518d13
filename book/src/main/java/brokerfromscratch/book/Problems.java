package brokerfromscratch.book;

import java.util.ArrayList;
import java.util.List;

/** Collects problems in the sources, so that an author sees all of them together. */
final class Problems {
    private final List<String> problems = new ArrayList<>();

    /** @param where file and line number */
    void add(String where, String what) {
        problems.add(where + ": " + what);
    }

    List<String> all() {
        return List.copyOf(problems);
    }

    /** Returns the problems so far, and forgets them. */
    List<String> take() {
        var taken = all();
        problems.clear();
        return taken;
    }

    void addAll(List<String> taken) {
        problems.addAll(taken);
    }

    /** Ends the program with exit code 1 if there are any. */
    void exitIfAny() {
        if (!problems.isEmpty()) {
            problems.forEach(System.err::println);
            System.err.println("book: " + problems.size()
                + (problems.size() == 1 ? " problem" : " problems") + " in the sources");
            System.exit(1);
        }
    }
}
