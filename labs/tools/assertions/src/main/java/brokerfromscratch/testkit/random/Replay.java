package brokerfromscratch.testkit.random;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** A case that was played with new classes of the learner, as in a new JVM, and the calls that have reached these classes. */
record Replay(List<Playback.Outcome> outcomes, CallLog log, FreshClassLoader classes) {
    /** Of more calls from one line of a case, the middle is left out. */
    private static final int MOST_CALLS = 11;

    static Replay of(Class<?> type, Lessons lessons, List<Call> calls) {
        var log = new CallLog(lessons, type);
        var classes = FreshClassLoader.logging(lessons);
        var playback = new Playback(classes.copyOf(type));
        return new Replay(log.during(() -> playback.play(calls)), log, classes);
    }

    /**
     * Returns what the learner's code has seen of the first calls of the case. It is empty if that would not explain the case: a
     * call has only changed something that cannot be shown, and has not {@link RandomCalls#tell told} what.
     *
     * @param withState the last call is followed by those that read the state
     */
    List<String> lines(int calls, boolean withState, boolean withResults) {
        var made = made(calls);
        var lines = new ArrayList<String>();
        for (var part : made) {
            var isLast = part == made.get(made.size() - 1);
            var shown = texts(isLast && !withState ? upToResult(calls) : shown(part, false), part, withResults);
            if (shown.isEmpty() && !part.operation().equals(Playback.CREATION) && (isLast || log.hasGaps())) {
                return List.of();
            }
            lines.addAll(shown);
        }
        if (withState) {
            state(calls).ifPresent(state -> lines.addAll(texts(shown(state, true), state, withResults)));
        }
        return lines.stream().flatMap(String::lines).toList();
    }

    /** True if the last of so many calls has returned, and reading the state after it has thrown an exception. */
    boolean threwInState(int calls) {
        return calls == outcomes.size() && outcomes.get(calls - 1).thrown() != null && state(calls).isPresent();
    }

    /**
     * Returns what the compared value is, in terms of the {@link #lines}. One call of a {@code Calls} class can make several
     * calls of the learner's class, and can put its result together from all of them.
     */
    String subject(int calls, boolean withState) {
        var made = made(calls);
        var last = (withState ? shown(made.get(made.size() - 1), false) : upToResult(calls)).stream()
            .filter(LoggedCall::isOutermost).toList();
        var names = last.stream().map(call -> call.method().replace("<init>", "the constructor")).distinct().toList();
        if (names.isEmpty()) {
            return withState ? "the state at the end" : "what happens then";
        }
        if (withState) {
            return "the state after " + String.join(" and ", names);
        }
        var call = last.get(last.size() - 1);
        if (isResult(call, calls)) {
            return "the result of the last call, " + call.method();
        }
        return "the outcome of the last " + (last.size() > 1 ? "calls, " : "call, ") + String.join(" and ", names);
    }

    private List<CallLog.Part> made(int calls) {
        return log.parts().stream().filter(part -> !part.operation().equals(Playback.STATE)).limit(calls).toList();
    }

    private Optional<CallLog.Part> state(int calls) {
        return log.parts().stream().filter(part -> part.operation().equals(Playback.STATE)).skip(calls - 1).findFirst();
    }

    /** Returns the calls of the last line of the case, without the getters after the call whose result is compared. */
    private List<LoggedCall> upToResult(int calls) {
        var made = made(calls);
        var shown = shown(made.get(made.size() - 1), true);
        var end = shown.size();
        while (end > 0 && shown.get(end - 1).isQuestion() && !isResult(shown.get(end - 1), calls)) {
            end--;
        }
        return end > 0 && isResult(shown.get(end - 1), calls) ? shown.subList(0, end) : shown;
    }

    private boolean isResult(LoggedCall call, int calls) {
        return calls <= outcomes.size() && call.gave(outcomes.get(calls - 1).result());
    }

    private static List<LoggedCall> shown(CallLog.Part part, boolean isLast) {
        var calls = part.calls();
        return IntStream.range(0, calls.size())
            .filter(i -> matters(calls.get(i), calls.subList(i + 1, calls.size()), part, isLast)).mapToObj(calls::get).toList();
    }

    private static List<String> texts(List<LoggedCall> calls, CallLog.Part part, boolean withResults) {
        var texts = new ArrayList<String>();
        for (var call : calls) {
            var text = call.text(withResults);
            if (!call.isQuestion() || call.method().equals(part.operation()) || !endsWith(texts, text)) {
                texts.add(text);
            }
        }
        if (texts.size() > MOST_CALLS) {
            var middle = texts.subList(MOST_CALLS / 2, texts.size() - MOST_CALLS / 2);
            var count = middle.size();
            middle.clear();
            middle.add("// ... and %d more".formatted(count));
        }
        return texts;
    }

    private static boolean endsWith(List<String> texts, String text) {
        return !texts.isEmpty() && texts.get(texts.size() - 1).equals(text);
    }

    /** A {@code Calls} class asks many getters for its own decisions. Only those whose result it compares are of interest. */
    private static boolean matters(LoggedCall call, List<LoggedCall> later, CallLog.Part part, boolean isLast) {
        if (!call.isQuestion() || call.method().equals(part.operation())
                || !later.isEmpty() && later.get(0).depth() > call.depth()) {
            return true;
        }
        return call.isWritten() && (isLast ? later : part.calls()).stream().allMatch(LoggedCall::isQuestion);
    }
}
