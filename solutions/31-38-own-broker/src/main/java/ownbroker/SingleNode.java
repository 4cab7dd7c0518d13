package ownbroker;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;

/** A cluster of one node. It keeps its changes in a journal, and replays them at startup. */
final class SingleNode implements Cluster {
    private final State state;
    private final Journal journal;
    private final Node self;

    SingleNode(Settings settings, State state) throws IOException {
        this.self = settings.self();
        this.state = state;
        this.journal = new Journal(settings.logDir());
        synchronized (state) {
            for (int index = 0; index < journal.size(); index++) {
                journal.read(index).applyTo(state);
            }
        }
    }

    @Override
    public ApiMessage commit(Request request) {
        var entry = new Entry(0, request.bytes());
        return commitEntry(entry).orElseThrow(Errors.UNKNOWN_SERVER_ERROR::exception);
    }

    /** Makes a change. The client gets the returned response, and relies on it from then on. */
    private Optional<ApiMessage> commitEntry(Entry entry) {
        journal.append(entry);
        journal.force();
        return entry.applyTo(state);
    }

    @Override
    public List<Integer> nodeIds() {
        return List.of(self.id());
    }

    @Override
    public List<Node> nodes() {
        return List.of(self);
    }

    @Override
    public int leaderId() {
        return self.id();
    }

    @Override
    public int term() {
        return 0;
    }

    @Override
    public int journalSize(int nodeId) {
        return journal.size();
    }

    @Override
    public int committed() {
        return journal.size();
    }

    @Override
    public boolean isLeader() {
        return true;
    }
}
