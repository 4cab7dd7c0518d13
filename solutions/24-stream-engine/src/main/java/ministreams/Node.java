package ministreams;

import java.util.List;

/** One processing step. All tasks share it, so its state must be in the store. */
public interface Node {
    /** Returns the records for the next node: none, one or several. The store is null if the task has none. */
    List<KeyValue> process(KeyValue record, Store store);
}
