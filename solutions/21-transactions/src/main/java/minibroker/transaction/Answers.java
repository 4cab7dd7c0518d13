package minibroker.transaction;

import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import minibroker.wire.Responder;

/** Collects the answers to several questions, each of which may be answered immediately or later. */
public final class Answers {
    private Answers() {}

    /** Asks each distinct question, and calls {@code then} once, when all of them are answered. */
    public static <Q, A> void collect(Collection<Q> questions, BiConsumer<Q, Consumer<A>> ask, Consumer<Map<Q, A>> then) {
        var distinct = new LinkedHashSet<>(questions);
        var answers = new LinkedHashMap<Q, A>();
        if (distinct.isEmpty()) {
            then.accept(answers);
        }
        distinct.forEach(question -> ask.accept(question, answer -> {
            answers.put(question, answer);
            if (answers.size() == distinct.size()) {
                then.accept(answers);
            }
        }));
    }

    /** The same for a request. Each question and each answer is a step of it, so a long list stops before it fills the heap. */
    public static <Q, A> void collect(Responder reply, Collection<Q> questions, BiConsumer<Q, Consumer<A>> ask,
            Consumer<Map<Q, A>> then) {
        Answers.<Q, A>collect(questions, (question, answer) -> reply.guard(() -> ask.accept(question, reply.guarded(answer))),
                then);
    }
}
