package brokerfromscratch.testkit.faults;

import brokerfromscratch.brokers.Frames;
import brokerfromscratch.brokers.Link;
import java.io.IOException;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.requests.MetadataResponse;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Applies the rules to one connection of a client, and shows it to the observers. What it cannot read passes unchanged. TLS ends
 * here, because otherwise it could read nothing.
 */
final class RuleTap implements Link.Tap {
    private static final Logger log = LoggerFactory.getLogger(RuleTap.class);

    /**
     * A request that waits for its response.
     *
     * @param rule      null if none is used for it
     * @param rejection null unless that rule lets it fail
     */
    private record Open(Call call, Rule rule, Rejection rejection) {
        Rule.Effect effect() {
            return rule == null ? null : rule.effect();
        }
    }

    private final int broker;
    private final List<Rule> rules;
    private final List<Observer> observers;
    private final Optional<Tls> tls;
    private final TopicNames names;
    private final Frames requests = new Frames();
    private final Frames responses = new Frames();
    private final Map<Integer, Open> open = new ConcurrentHashMap<>();          // by correlation id
    private boolean hasLostResponse;

    /** @param names learns from each Metadata response; null if it can read the brokers' folders */
    RuleTap(int broker, List<Rule> rules, List<Observer> observers, Optional<Tls> tls, TopicNames names) {
        this.broker = broker;
        this.rules = rules;
        this.observers = observers;
        this.tls = tls;
        this.names = names;
    }

    @Override
    public Socket open(Socket client) throws IOException {
        return tls.isPresent() ? tls.get().accept(client) : client;
    }

    @Override
    public void passToBroker(byte[] bytes, Link.Lane lane) throws InterruptedException {
        for (var frame : requests.add(bytes)) {
            var call = read(frame);
            if (call == null) {
                lane.pass(frame, Duration.ZERO);
            } else {
                tell(observer -> observer.request(call));
                passRequest(withRule(call), frame, lane);
            }
        }
    }

    private Call read(byte[] frame) {
        try {
            return Call.read(broker, Frames.content(frame));
        } catch (RuntimeException noRequest) {
            return null;
        }
    }

    /** Takes the oldest rule whose effect the client could notice. */
    private Open withRule(Call call) {
        var inForce = rules.stream().filter(rule -> !rule.isOver()).toList();
        inForce.forEach(rule -> rule.notice(call));
        for (var rule : inForce) {
            if (rule.requests().includes(call)) {
                var rejection = rule.effect() instanceof Rule.Fail fail ? rejection(call, rule, fail) : null;
                var canBeNoticed = rejection != null || rule.effect() instanceof Rule.Delay
                    || rule.effect() instanceof Rule.LoseResponse && call.hasResponse();
                if (canBeNoticed && rule.take()) {
                    return new Open(call, rule, rejection);
                }
            }
        }
        return new Open(call, null, null);
    }

    private static Rejection rejection(Call call, Rule rule, Rule.Fail fail) {
        try {
            return Rejection.of(call, fail.error(), rule.requests()::includes).orElse(null);
        } catch (RuntimeException e) {
            log.warn("{} cannot be answered with {}, so it passes", call.header(), fail.error(), e);
            return null;
        }
    }

    private void passRequest(Open request, byte[] frame, Link.Lane lane) throws InterruptedException {
        var call = request.call();
        var effect = request.effect();
        if (call.hasResponse()) {
            open.put(call.header().correlationId(), effect instanceof Rule.Delay ? new Open(call, null, null) : request);
        }
        if (effect instanceof Rule.Fail || effect instanceof Rule.Delay) {
            tell(observer -> observer.fault(call, effect.words()));
        }
        if (effect instanceof Rule.Delay delay) {
            request.rule().hit();
            lane.pass(frame, delay.time());
        } else if (request.rejection() == null) {
            lane.pass(frame, Duration.ZERO);
        } else if (call.hasResponse()) {
            lane.pass(request.rejection().forBroker(), Duration.ZERO);
        } else {
            request.rule().hit();
            if (request.rejection().sparesTopics()) {
                lane.pass(request.rejection().forBroker(), Duration.ZERO);
            }
            lane.hangUp();                              // as Kafka does, because it cannot send the error
        }
    }

    @Override
    public void passToClient(byte[] bytes, Link.Lane lane) throws InterruptedException {
        for (var frame : responses.add(bytes)) {
            if (!hasLostResponse) {
                var answered = frame.length < 2 * Integer.BYTES ? null : open.remove(Frames.content(frame).getInt());
                lane.pass(answered == null ? frame : forClient(answered, frame), Duration.ZERO);
            }
        }
    }

    /** Returns no bytes to close the connection. */
    private byte[] forClient(Open request, byte[] frame) {
        var call = request.call();
        if (request.rule() != null) {
            request.rule().hit();
        }
        if (request.effect() instanceof Rule.LoseResponse lose) {
            tell(observer -> observer.fault(call, lose.words()));
            hasLostResponse = true;
            return new byte[0];
        }
        var response = request.rejection() == null ? frame : request.rejection().forClient(frame);
        if (names != null && call.header().apiKey() == ApiKeys.METADATA) {
            names.learnFrom((MetadataResponse) call.readResponse(response));
        }
        tell(observer -> observer.response(call, call.readResponse(response)));
        return response;
    }

    @Override
    public void closedByBroker() {
        open.values().stream().findFirst().ifPresent(request -> tell(observer -> observer.unanswered(request.call())));
    }

    @Override
    public void closed() {
        open.keySet().stream().map(open::remove).filter(request -> request != null && request.rule() != null)
            .forEach(request -> request.rule().giveBack());
    }

    /** An observer that fails must not disturb the connection. */
    private void tell(Consumer<Observer> news) {
        for (var observer : observers) {
            try {
                news.accept(observer);
            } catch (RuntimeException e) {
                log.warn("an observer of broker {} has failed", broker, e);
            }
        }
    }
}
