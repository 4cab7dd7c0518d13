package brokerfromscratch.testkit.story;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import minibroker.simulator.Trace;

/**
 * Makes a trace with Kafka's requests readable: each frame gets words, operations on disk are left out, and a message that is
 * repeated is shown once, with the number of its repetitions. Of messages that differ only in their
 * numbers, the first ones are shown.
 */
final class Conversation {
    /** What may change the reason for a message. After it, a repeated message is shown again. */
    private static final Set<String> EVENTS = Set.of("boot", "kill", "power", "crash", "cut", "heal", "slow", "note", "end");

    private static final int ALIKE_SHOWN = 3;
    /** The end of a trace shows why a promise was broken, so nothing similar is left out there. */
    private static final int END_OF_TRACE = 200;

    private final List<TraceLine> lines = new ArrayList<>();
    private final Map<String, Integer> said = new HashMap<>();            // index of each message since the last event
    private final Map<Integer, Integer> repetitions = new HashMap<>();    // by index
    private final Map<String, Integer> alike = new HashMap<>();           // how often a message differed only in its numbers
    private final Map<Integer, Integer> similar = new HashMap<>();        // messages left out for that reason, by index
    private final Map<String, Deque<Boolean>> inFlight = new HashMap<>(); // whether each frame is shown, in the order of sending

    private boolean isEnding;

    private Conversation() {}

    /** Returns the lines of a trace. Without frames of Kafka's protocol, these are all lines as they are. */
    static List<TraceLine> of(Trace trace) {
        return of(trace.lines(), trace.frames());
    }

    /** @param frames the bytes of the frames that were sent, by the index of their line */
    static List<TraceLine> of(List<String> trace, Map<Integer, byte[]> frames) {
        var words = new MessageWords();
        var texts = new HashMap<Integer, String>();
        var all = trace.stream().map(TraceLine::parse).toList();
        for (int i = 0; i < all.size(); i++) {
            var frame = frames.get(i);
            if (frame != null) {
                texts.put(i, words.of(all.get(i).subject(), frame));
            }
        }
        if (texts.values().stream().allMatch(String::isEmpty) && all.stream().noneMatch(TraceLine::isMessage)) {
            return all;
        }
        var conversation = new Conversation();
        for (int i = 0; i < all.size(); i++) {
            conversation.isEnding = i > all.size() - END_OF_TRACE;
            var text = texts.getOrDefault(i, "");
            conversation.add(all.get(i), text.isEmpty() ? all.get(i).inWords() : words.withNames(text));
        }
        return conversation.withRepetitions();
    }

    private void add(TraceLine line, String words) {
        if (line.isSend()) {
            var isNew = isNew(line, words);
            inFlight.computeIfAbsent(line.frameKey(), key -> new ArrayDeque<>()).add(isNew);
            if (isNew) {
                lines.add(line.saying(words));
            }
        } else if (line.isArrival()) {
            var sent = inFlight.get(line.frameKey());
            if (sent != null && !sent.isEmpty() && sent.remove()) {
                lines.add(line.saying(""));
            }
        } else if (line.isMessage()) {
            if (isNew(line, line.message())) {
                lines.add(line);
            }
        } else if (EVENTS.contains(line.kind())) {
            said.clear();
            alike.clear();
            lines.add(line);
        }
    }

    private boolean isNew(TraceLine line, String words) {
        var key = line.node() + " " + line.receiver() + " ";
        var before = said.get(key + words);
        if (before != null) {
            repetitions.merge(before, 1, Integer::sum);
            return false;
        }
        var shape = key + words.replaceAll("\\d+", "#");
        if (alike.merge(shape, 1, Integer::sum) > ALIKE_SHOWN && !isEnding) {
            similar.merge(said.get(shape), 1, Integer::sum);
            return false;
        }
        said.put(key + words, lines.size());
        said.put(shape, lines.size());
        return true;
    }

    private List<TraceLine> withRepetitions() {
        repetitions.forEach((index, more) -> lines.set(index,
            lines.get(index).saying(lines.get(index).message() + " (" + (more + 1) + " times)")));
        similar.forEach((index, more) -> lines.set(index,
            lines.get(index).saying(lines.get(index).message() + " (and " + more + " similar)")));
        return lines;
    }
}
