package ministreams.eos;

import static minibroker.runtime.TodoError.todo;

import java.util.List;
import java.util.function.BiConsumer;
import ministreams.Changelogs;
import ministreams.Engine;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.common.TopicPartition;

/** Reads changelogs that were written in transactions. */
public final class CommittedChangelogs implements Changelogs {
    private final Consumer<String, String> committed;
    private final Consumer<String, String> uncommitted;

    /**
     * Takes two consumers without a group.
     *
     * @param committed   has {@code isolation.level=read_committed}
     * @param uncommitted has {@code isolation.level=read_uncommitted}
     */
    public CommittedChangelogs(Consumer<String, String> committed, Consumer<String, String> uncommitted) {
        this.committed = committed;
        this.uncommitted = uncommitted;
    }

    /** Passes on all committed changes, oldest first. If a transaction is open in the partition, it waits for its end. */
    @Override
    public void replay(TopicPartition changelog, BiConsumer<String, String> change) {
        throw todo("Lab 25, step 2: pass on all committed changes, and no others");
    }
}
