package minibroker.wire;

import static brokerfromscratch.testkit.check.Expect.expect;
import static minibroker.wire.Requests.response;

import brokerfromscratch.testkit.check.CheckFailure;
import brokerfromscratch.testkit.check.Must;
import brokerfromscratch.testkit.check.RandomCheck;
import brokerfromscratch.testkit.check.Step;
import brokerfromscratch.testkit.random.RandomCalls;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@Step(1)
@DisplayName("Answer each request once")
class ExchangeCheck {
    private static final Map<String, Consumer<Exchange>> ANSWERS = new LinkedHashMap<>();

    static {
        ANSWERS.put("send", exchange -> exchange.send(response(8)));
        ANSWERS.put("sendNothing", Exchange::sendNothing);
        ANSWERS.put("close", exchange -> exchange.close("no such topic"));
    }

    private final SlowConnection connection = new SlowConnection();
    private final Exchange exchange = new Exchange(connection);

    private void expectResumed(String when, int times, String suspicion) {
        expect("calls of resume() " + when, connection.resumed).toBe(times, suspicion);
    }

    @Test
    @DisplayName("the next request comes after the client has read the response")
    @Must("next")
    void slowClient() {
        var other = new SlowConnection();
        var response = response(7);
        new Exchange(other).send(response(1));
        exchange.send(response);
        expectResumed("while the response waits for a slow client", 0,
            "A client that sends requests and reads no response would fill the broker's memory with responses. Call resume() "
                + "when all bytes were sent, and not when you call connection.send().");
        connection.read();
        expect("the responses that were sent", connection.sent).toBe(List.of(response),
            "connection.send(response) sends it. Call it once.");
        expectResumed("after all bytes were sent", 1,
            "Without resume(), this client never gets a response to its next request. response.whenSent(...) runs an action at "
                + "this moment.");
        expect("calls of resume() on the connection of another client", other.resumed).toBe(0, "Its response still waits.");
    }

    @Test
    @DisplayName("the next request also comes if all bytes are sent immediately")
    @Must("next")
    void fastClient() {
        connection.clientReads = true;
        exchange.send(response(7));
        expectResumed("after all bytes were sent", 1,
            "This client reads fast, so all bytes were sent before connection.send() returned. An action that you add after that "
                + "never runs, and the client waits for ever.");
    }

    @Test
    @DisplayName("if there is no response to send, the next request comes immediately")
    @Must("nothing")
    void nothing() {
        exchange.sendNothing();
        expect("the connection after sendNothing()", connection.state()).toBe("0 responses, 1 times resume, closed: null",
            "No bytes will be sent, so nothing else can call resume() later. Without it, a producer with acks=0 sends one batch, "
                + "and the broker never reads the second one.");
    }

    @Test
    @DisplayName("close closes the connection, and no other request comes")
    @Must("once")
    void close() {
        exchange.close("no such topic");
        expect("the connection after close()", connection.state()).toBe("0 responses, 0 times resume, closed: no such topic",
            "The reason is for the broker's log. A closed connection has no next request.");
    }

    @Test
    @DisplayName("a second answer is rejected, and changes nothing")
    @Must("once")
    void once() {
        ANSWERS.forEach((first, one) -> ANSWERS.forEach((second, another) -> {
            var shared = new SlowConnection();
            var answered = new Exchange(shared);
            expect("isAnswered() of a new exchange", answered.isAnswered()).toBe(false, "The handler has not answered yet.");
            one.accept(answered);
            expect("isAnswered() after " + first, answered.isAnswered()).toBe(true,
                "This is an answer, also before its bytes were sent.");
            var next = new Exchange(shared);
            var before = shared.state();
            expectRejected(second + "() after " + first + "()", () -> another.accept(answered));
            expect("the connection after the second answer", shared.state()).toBe(before,
                "The exception came too late. Look whether there was an answer before you do anything else.");
            expect("isAnswered() of the next request", next.isAnswered()).toBe(false, "Each exchange has its own answer.");
        }));
    }

    private static void expectRejected(String what, Runnable call) {
        try {
            call.run();
        } catch (IllegalStateException e) {
            return;
        }
        throw new CheckFailure(what, "IllegalStateException", "no exception",
            "The client would take a second response for the answer to its next request, and from then on each response for the "
                + "wrong one. This is a bug in a handler, so throw an exception.");
    }

    @RandomCheck
    void randomCalls() {
        RandomCalls.compare(ExchangeCalls.class, 100);
    }
}
