package brokerfromscratch.testkit.faults;

import brokerfromscratch.brokers.Frames;
import brokerfromscratch.brokers.Link;
import brokerfromscratch.testkit.RawConnection;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.ProduceRequest;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.requests.RequestUtils;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Applies the rules to one connection of a client, and shows it to the observers. What it cannot read passes unchanged.
 *
 * <p>Responses must keep the order of their requests, also those that a rule makes. So the broker gets a harmless request in
 * place of one that fails, and the error takes the place of its response:
 *
 * <pre>
 *   client ── Produce 7 ──────────────▶ tap ── ApiVersions 7 ──▶ broker
 *   client ◀─ NOT_ENOUGH_REPLICAS 7 ─── tap ◀─ versions 7 ────── broker
 * </pre>
 */
final class RuleTap implements Link.Tap {
    private static final Logger log = LoggerFactory.getLogger(RuleTap.class);

    /** A request that waits for its response. Its effect is null if no rule is for it. */
    private record Open(Call call, Rule.Effect effect) {}

    private final int broker;
    private final List<Rule> rules;
    private final List<Observer> observers;
    private final Frames requests = new Frames();
    private final Frames responses = new Frames();
    private final Map<Integer, Open> open = new ConcurrentHashMap<>();          // by correlation id
    private boolean hasLostResponse;

    RuleTap(int broker, List<Rule> rules, List<Observer> observers) {
        this.broker = broker;
        this.rules = rules;
        this.observers = observers;
    }

    @Override
    public void passToBroker(byte[] bytes, Link.Lane lane) throws InterruptedException {
        for (var frame : requests.add(bytes)) {
            var call = read(frame);
            if (call == null) {
                lane.pass(frame, Duration.ZERO);
            } else {
                passRequest(call, frame, lane);
            }
        }
    }

    private Call read(byte[] frame) {
        try {
            var content = Frames.content(frame);
            var header = RequestHeader.parse(content);
            var body = AbstractRequest.parseRequest(header.apiKey(), header.apiVersion(), new ByteBufferAccessor(content));
            return new Call(broker, header, body.request);
        } catch (RuntimeException noRequest) {
            return null;
        }
    }

    private void passRequest(Call call, byte[] frame, Link.Lane lane) throws InterruptedException {
        tell(observer -> observer.request(call));
        var effect = effectOn(call.header());
        var hasResponse = !(call.request() instanceof ProduceRequest produce && produce.acks() == 0);
        if (hasResponse) {
            open.put(call.header().correlationId(), new Open(call, effect));
        }
        if (effect instanceof Rule.Fail || effect instanceof Rule.Delay) {
            tell(observer -> observer.fault(call, effect.words()));
        }
        if (!(effect instanceof Rule.Fail)) {
            lane.pass(frame, effect instanceof Rule.Delay delay ? delay.time() : Duration.ZERO);
        } else if (hasResponse) {
            var harmless = new RequestHeader(ApiKeys.API_VERSIONS, (short) 0, "rule", call.header().correlationId());
            lane.pass(Frames.of(RawConnection.frame(harmless, new ApiVersionsRequestData())), Duration.ZERO);
        } else {
            lane.hangUp();                              // as Kafka does, because it cannot send the error
        }
    }

    private Rule.Effect effectOn(RequestHeader header) {
        for (var rule : rules) {
            if (rule.take(broker, header)) {
                return rule.effect();
            }
        }
        return null;
    }

    @Override
    public void passToClient(byte[] bytes, Link.Lane lane) throws InterruptedException {
        for (var frame : responses.add(bytes)) {
            var answered = frame.length < 2 * Integer.BYTES ? null : open.remove(Frames.content(frame).getInt());
            if (answered == null) {
                lane.pass(frame, Duration.ZERO);
            } else if (!hasLostResponse) {
                passResponse(answered.call(), answered.effect(), frame, lane);
            }
        }
    }

    private void passResponse(Call call, Rule.Effect effect, byte[] frame, Link.Lane lane) throws InterruptedException {
        var header = call.header();
        if (effect instanceof Rule.LoseResponse) {
            tell(observer -> observer.fault(call, effect.words()));
            hasLostResponse = true;
            lane.hangUp();
        } else if (effect instanceof Rule.Fail fail) {
            passError(call, fail, lane);
        } else {
            tell(observer -> observer.response(call, AbstractResponse.parseResponse(Frames.content(frame), header)));
            lane.pass(frame, Duration.ZERO);
        }
    }

    private void passError(Call call, Rule.Fail fail, Link.Lane lane) throws InterruptedException {
        try {
            var error = fail.responseTo(call.request());
            var header = call.header().toResponseHeader();
            var bytes = RequestUtils.serialize(header.data(), header.headerVersion(), error.data(), call.header().apiVersion());
            tell(observer -> observer.response(call, error));
            lane.pass(Frames.of(bytes), Duration.ZERO);
        } catch (RuntimeException e) {
            log.warn("{} cannot be answered with {}, so its connection is closed", call.header(), fail.error(), e);
            lane.hangUp();
        }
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
