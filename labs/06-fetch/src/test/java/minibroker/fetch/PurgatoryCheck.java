package minibroker.fetch;

import static brokerfromscratch.testkit.check.Expect.expect;

import brokerfromscratch.testkit.check.CheckFailure;
import brokerfromscratch.testkit.check.Must;
import brokerfromscratch.testkit.check.RandomCheck;
import brokerfromscratch.testkit.check.Step;
import brokerfromscratch.testkit.random.RandomCalls;
import java.util.ArrayList;
import java.util.ConcurrentModificationException;
import java.util.List;
import minibroker.simulator.SimNode;
import minibroker.simulator.Simulation;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@Step(1)
@DisplayName("Hold a request until it can be answered")
class PurgatoryCheck {
    private final Simulation simulation = new Simulation(1);
    private final SimNode node = simulation.addNode("broker");
    private final List<String> calls = new ArrayList<>();
    private final Purgatory<String> purgatory;

    PurgatoryCheck() {
        node.boot(self -> {});
        purgatory = new Purgatory<>(node.loop());
    }

    /** A request that notes which of its methods are called. */
    private final class Request implements Purgatory.Waiting {
        private final String name;
        private boolean isReady;
        private Runnable whenAnswered = () -> {};
        private Runnable forget;

        Request(String name) {
            this.name = name;
        }

        @Override
        public boolean tryComplete() {
            calls.add(name + (isReady ? " answered" : " tried"));
            if (isReady) {
                whenAnswered.run();
            }
            return isReady;
        }

        @Override
        public void parked(Runnable forget) {
            calls.add(name + " parked");
            this.forget = forget;
        }

        @Override
        public void expire() {
            calls.add(name + " expired");
        }
    }

    private Request add(String name, long maxWaitMs, String... keys) {
        var request = new Request(name);
        purgatory.completeOrWait(request, List.of(keys), maxWaitMs);
        return request;
    }

    /** Returns the calls since the last time. */
    private List<String> calls() {
        var all = List.copyOf(calls);
        calls.clear();
        return all;
    }

    private List<String> wake(String... keys) {
        calls.clear();
        try {
            List.of(keys).forEach(purgatory::wake);
        } catch (ConcurrentModificationException e) {
            throw new CheckFailure("wake", "all requests are tried", e.toString(),
                "The first answer has added a request for the same key, and removed another one, while you go through them. Go "
                    + "through a copy.");
        }
        return calls();
    }

    private List<String> pass(long ms) {
        calls.clear();
        node.loop().submit(() -> {});                    // a turn, in which the loop looks at its timers
        simulation.runFor(ms);
        return calls();
    }

    @Test
    @DisplayName("a request that can be answered does not wait")
    @Must("wait")
    void answeredNow() {
        var request = new Request("a");
        request.isReady = true;
        purgatory.completeOrWait(request, List.of("x", "y"), 500);
        expect("the calls", calls()).toBe(List.of("a answered"),
            "tryComplete has returned true, so the request has its response. Nothing else is to be done.");
        expect("size()", purgatory.size()).toBe(0, "An answered request does not wait.");
        expect("the calls in the next two seconds", pass(2_000)).toBe(List.of(),
            "The timer of an answered request would send a second response.");
    }

    @Test
    @DisplayName("a request that cannot be answered waits, and causes no work")
    @Must("wait")
    void waits() {
        add("a", 500, "x", "y");
        expect("the calls", calls()).toBe(List.of("a tried", "a parked"),
            "Try it once. If it has to wait, call `parked`, so that it can be forgotten when its client has gone.");
        add("b", 500, "x");
        expect("size() with a request for x and y, and one for x", purgatory.size()).toBe(3,
            "A request waits under each of its keys, and counts once for each.");
        expect("the calls in the next 499 ms", pass(499)).toBe(List.of(),
            "No key was woken, so nothing has changed. If you try requests again and again, thousands of them keep the broker "
                + "busy.");
    }

    @Test
    @DisplayName("a woken key tries its own requests, the oldest first")
    @Must("wake")
    void wakes() {
        var names = List.of("a", "b", "c", "d", "e", "f", "g", "h");
        names.forEach(name -> add(name, 500, "x"));
        add("other", 500, "y", "z");
        var tried = names.stream().map(name -> name + " tried").toList();
        var woken = wake("x");
        expect("the calls of wake(x)", woken)
            .ifSo(woken.stream().sorted().toList().equals(tried),
                "the oldest one comes first: a HashSet does not keep the order.")
            .toBe(tried, "Only the requests for x can be answered now.");
        expect("the calls of wake(w), for which no request waits", wake("w")).toBe(List.of(),
            "This is normal: most records are written while nobody waits for them.");
        expect("the calls of wake(z) and another wake(x)", wake("z", "x")).toBe(join(List.of("other tried"), tried),
            "A request that could not be answered waits on, under all its keys, and keeps its place.");
    }

    private static List<String> join(List<String> some, List<String> more) {
        var all = new ArrayList<>(some);
        all.addAll(more);
        return all;
    }

    @Test
    @DisplayName("requests can be added and removed while a key is woken")
    @Must("wake")
    void changesMeanwhile() {
        var first = add("a", 500, "x");
        var second = add("b", 500, "x");
        add("c", 500, "x");
        first.isReady = true;
        first.whenAnswered = () -> {
            second.forget.run();
            add("new", 500, "x");
        };
        expect("the calls of wake(x); the answer of a removes b and adds a new request", wake("x")).toBe(
            List.of("a answered", "new tried", "new parked", "c tried"),
            "b was removed before its turn: look whether a request still waits before you try it. The new one was tried when it "
                + "was added. And c waits for the same record as a, so one answer does not end the loop.");
        expect("size()", purgatory.size()).toBe(2, "c and the new request wait.");
    }

    @Test
    @DisplayName("a request expires when its time is over")
    @Must("time")
    void expires() {
        add("a", 500, "x");
        add("b", 300, "x", "y");
        add("c", 3_000_000_000L, "x");
        expect("the calls in the first 299 ms", pass(299)).toBe(List.of(), "The shortest time is 300 ms.");
        expect("the calls around 300 ms", pass(2)).toBe(List.of("b expired"),
            "Each request has its own time. Call `expire`: it answers with the data available.");
        expect("the calls until 499 ms", pass(198)).toBe(List.of(), "a may wait for 500 ms.");
        expect("the calls in the next two seconds", pass(2_000)).toBe(List.of("a expired"),
            "A request expires once. (c may wait for a month.)");
    }

    @Test
    @DisplayName("nothing is left of an answered request")
    @Must("gone")
    void nothingLeftAfterAnswer() {
        add("a", 500, "x", "y", "z").isReady = true;
        expect("the calls of wake(y)", wake("y")).toBe(List.of("a answered"), "y is one of its keys.");
        expect("the calls of wake(x), wake(y) and wake(z) after the answer", wake("x", "y", "z")).toBe(List.of(),
            "The request gets a second response. It waited under three keys, so remove it from all of them.");
        expect("size()", purgatory.size()).toBe(0, "An answered request does not wait.");
        expect("the calls in the next two seconds", pass(2_000)).toBe(List.of(),
            "Its timer has run, so it gets a second response. Cancel the timer.");
    }

    @Test
    @DisplayName("nothing is left of an expired request")
    @Must("gone")
    void nothingLeftAfterTime() {
        add("a", 500, "x", "y").isReady = true;
        pass(501);
        expect("the calls of wake(x) and wake(y) after it has expired", wake("x", "y")).toBe(List.of(),
            "The request gets a second response. Remove it from all its keys.");
        expect("size()", purgatory.size()).toBe(0, "An expired request does not wait.");
    }

    @Test
    @DisplayName("nothing is left of a request whose client is gone")
    @Must("gone")
    void nothingLeftAfterForget() {
        add("a", 500, "x", "y").forget.run();
        add("b", 900, "x");
        expect("size() after a was forgotten and b was added", purgatory.size()).toBe(1, "Only b waits.");
        expect("the calls of wake(x) and wake(y)", wake("x", "y")).toBe(List.of("b tried"),
            "Nobody reads the response for a, but the broker would read records for it.");
        expect("the calls until 501 ms", pass(501)).toBe(List.of(), "Cancel the timer of a request that is forgotten.");
    }

    @RandomCheck
    void randomCalls() {
        RandomCalls.compare(PurgatoryCalls.class, 150);
    }
}
