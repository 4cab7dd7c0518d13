package ministreams.eos;

import brokerfromscratch.testkit.random.OneOf;
import brokerfromscratch.testkit.random.UpTo;
import java.util.ArrayList;
import java.util.List;

/** The random calls of step 2. The values are numbered. */
public final class ChangelogsCalls {
    private final TransactionalChangelog changelog = new TransactionalChangelog();
    private final List<String> entries = new ArrayList<>();
    private int values;

    /** Appends a transaction with its marker. */
    public void transaction(@OneOf({"commits", "aborts", "deletes the row"}) String kind, @UpTo(3) int changes) {
        for (int i = 0; i < changes; i++) {
            entries.add(kind.equals("deletes the row") ? "null" : (kind.equals("aborts") ? "aborted " : "") + ++values);
        }
        entries.add(TransactionalChangelog.MARKER);
    }

    /** Unless {@code openRequests} is 0, one more transaction is open, and commits after so many requests. */
    public List<String> replay(@UpTo(1_100) int openRequests) {
        if (openRequests > 0) {
            entries.add("open " + ++values);
        }
        var appended = List.copyOf(entries);
        entries.clear();
        return changelog.replay(openRequests, appended);
    }
}
