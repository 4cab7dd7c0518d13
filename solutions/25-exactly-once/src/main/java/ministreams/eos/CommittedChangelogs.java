package ministreams.eos;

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
        // lesson::step2[todo="pass on all committed changes, and no others"]
        // tag::replay[]
        var end = uncommitted.endOffsets(List.of(changelog)).get(changelog);
        committed.assign(List.of(changelog));
        committed.seekToBeginning(List.of(changelog));
        while (committed.position(changelog) < end) {
            committed.poll(Engine.POLL).forEach(record -> change.accept(record.key(), record.value()));
        }
        // end::replay[]
        // end::step2
    }
}
