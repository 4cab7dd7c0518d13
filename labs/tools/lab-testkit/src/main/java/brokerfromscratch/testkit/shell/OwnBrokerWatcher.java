package brokerfromscratch.testkit.shell;

import brokerfromscratch.brokers.LiveNode;
import brokerfromscratch.brokers.StubTraces;
import brokerfromscratch.testkit.faults.Call;
import brokerfromscratch.testkit.faults.Observer;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Keeps the output of a learner's nodes for {@code output()}, and shows each exception immediately. It also notices when a
 * command need not wait any longer, because Kafka's clients would retry a request for minutes. Thread-safe.
 */
final class OwnBrokerWatcher implements LiveNode.Watcher, Observer {
    private static final int KEPT_LINES = 200;
    private static final int MOST_EXCEPTIONS_SHOWN = 3;
    private static final int MOST_HANG_UPS = 3;
    private static final Pattern EXCEPTION = Pattern.compile("(Exception in thread .*? )?[\\w.$]+(Exception|Error)(: .*)?");
    private static final Pattern OWN_FRAME = Pattern.compile("\\s+at ownbroker\\..*");

    private final boolean hasSeveralNodes;
    private final Queue<String> lines = new ArrayDeque<>();
    private final Map<Integer, String> exceptions = new HashMap<>();        // by node, until a frame of the learner's follows
    private final Map<Integer, StubTraces> traces = new HashMap<>();        // by node
    private final Set<String> shownFrames = new HashSet<>();                // this and the next three: since the command began
    private final Map<String, Integer> hangUps = new HashMap<>();
    private String failure;                                                 // null without one
    private boolean isAtStub;
    private String lastStub;                                                // in words; null until a node reaches one

    OwnBrokerWatcher(boolean hasSeveralNodes) {
        this.hasSeveralNodes = hasSeveralNodes;
    }

    @Override
    public synchronized void printed(int id, String line) {
        note(hasSeveralNodes ? "[" + id + "] " + line : line);
        if (traces.computeIfAbsent(id, first -> new StubTraces(this::reached)).takes(line)) {
            return;
        }
        if (EXCEPTION.matcher(line).matches()) {
            exceptions.put(id, line);
        } else if (OWN_FRAME.matcher(line).matches()) {
            var exception = exceptions.remove(id);
            if (exception != null && shownFrames.size() < MOST_EXCEPTIONS_SHOWN && shownFrames.add(line)) {
                Screen.say("broker %d prints: %s%n    %s", id, exception, line.strip());
            }
        }
    }

    private void reached(StubTraces.Stub stub) {
        lastStub = stub.inWords("./lab jshell " + System.getProperty(LaterFeature.SESSION_LAB)
            + (hasSeveralNodes ? " --brokers 3" : ""));
        if (!isAtStub) {
            Screen.say("%s", lastStub);
        }
        isAtStub = true;
    }

    @Override
    public synchronized void ended(int id, int exitCode) {
        Screen.say("broker %d has ended with exit code %d%s", id, exitCode,
            isAtStub ? "" : "; restart(" + id + ") starts it again");
        failure = "broker " + id + " has ended";
    }

    @Override
    public synchronized void unanswered(Call call) {
        var words = "broker %d closes the connection instead of answering %s"
            .formatted(call.broker(), call.header().apiKey().name);
        var isKilled = ClusterView.faultOf(call.broker()).isPresent();
        if (!isKilled && hangUps.merge(call.header().clientId() + words, 1, Integer::sum) >= MOST_HANG_UPS) {
            failure = words;
        }
    }

    /** Keeps a line for {@code output()}. */
    synchronized void note(String line) {
        lines.add(line);
        if (lines.size() > KEPT_LINES) {
            lines.remove();
        }
    }

    synchronized void beginCommand() {
        shownFrames.clear();
        hangUps.clear();
        failure = null;
        isAtStub = false;
    }

    /** Returns true if a node has reached an open stub since the command began. */
    synchronized boolean isAtStub() {
        return isAtStub;
    }

    /** Names the open stub that a node has reached, if there is one. Call it before giving another reason for a refusal. */
    synchronized void requireNoStub() {
        if (lastStub != null) {
            throw new Refusal(lastStub);
        }
    }

    /** Throws an exception if a node has ended during this command, or keeps closing a client's connection. */
    synchronized void requireNoFailure() {
        if (failure != null && isAtStub) {
            throw new Refusal(failure);
        } else if (failure != null) {
            throw Slips.shorten(new IllegalStateException(failure + "; see output()"));
        }
    }

    /** Returns the newest lines, and forgets them. */
    synchronized List<String> take() {
        var taken = List.copyOf(lines);
        lines.clear();
        return taken;
    }
}
