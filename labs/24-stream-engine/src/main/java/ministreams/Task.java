package ministreams;

import static minibroker.runtime.TodoError.todo;

import org.apache.kafka.clients.consumer.ConsumerRecord;

/** Runs one sub-topology for one partition of its source topic. It shares no state with other tasks, so it can move alone. */
public final class Task {
    /** Creates the task for this partition number. If the sub-topology has a changelog, the task's store is restored now. */
    public Task(SubTopology part, int partition, Delivery delivery, Changelogs changelogs) {
        throw todo("Lab 24, step 1: remember what you need, and restore the store if there is one");
    }

    /** Passes a record through all nodes, and sends the results to the sink topic with the timestamp of this record. */
    public void process(ConsumerRecord<String, String> input) {
        throw todo("Lab 24, step 1: pass the record through the nodes, and send the results");
    }

    /** Returns the offset at which another instance would have to continue. It is called only after {@link #process}. */
    public long offsetToCommit() {
        throw todo("Lab 24, step 1: return the offset at which to continue");
    }
}
