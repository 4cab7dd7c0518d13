package brokerfromscratch.testkit.faults;

import brokerfromscratch.brokers.Frames;
import brokerfromscratch.brokers.Link;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.IntPredicate;
import java.util.regex.Pattern;
import org.apache.kafka.common.requests.RequestHeader;

/**
 * Cuts a connection between brokers, depending on which broker has opened it. All of them use the same address for a peer, so
 * only the client id of the first request shows that: {@code replica-2}, or {@code quorum-2-fetch}. It also shows the
 * requests of an election to observers.
 */
final class PeerTap implements Link.Tap {
    private static final Pattern SENDER = Pattern.compile("[a-z]+-(\\d)\\b");

    private final int broker;
    private final IntPredicate isCutFrom;
    private final List<Observer> observers;
    private final Frames requests = new Frames();
    private final Frames responses = new Frames();
    private final Map<Integer, Call> observed = new ConcurrentHashMap<>();          // by correlation id, until answered
    private volatile int sender;                        // 0 until it is known

    PeerTap(int broker, IntPredicate isCutFrom, List<Observer> observers) {
        this.broker = broker;
        this.isCutFrom = isCutFrom;
        this.observers = observers;
    }

    @Override
    public void passToBroker(byte[] bytes, Link.Lane lane) throws InterruptedException {
        for (var frame : requests.add(bytes)) {
            sender = sender == 0 ? senderOf(frame) : sender;
            if (!observers.isEmpty() && sender != 0 && isOfElection(frame)) {
                var call = Call.read(broker, Frames.content(frame));
                observed.put(call.header().correlationId(), call);
                observers.forEach(observer -> observer.request(call));
                if (isCut()) {
                    observers.forEach(observer -> observer.fault(call, "is held up by the cut"));
                }
            }
            lane.pass(frame, Duration.ZERO);
        }
    }

    /** For an admin request, a broker asks the others for their epochs. That is a Vote, too, but from {@code quorum-2-reads}. */
    private static boolean isOfElection(byte[] frame) {
        return LinkedCluster.ELECTION.stream().anyMatch(kind -> kind.id == Frames.content(frame).getShort())
            && !RequestHeader.parse(Frames.content(frame)).clientId().endsWith("-reads");
    }

    @Override
    public void fromBroker(byte[] bytes) {
        for (var frame : responses.add(bytes)) {
            var call = observed.isEmpty() ? null : observed.remove(Frames.content(frame).getInt());
            if (call != null) {
                observers.forEach(observer -> observer.response(call, call.readResponse(frame)));
            }
        }
    }

    private static int senderOf(byte[] frame) {
        try {
            var id = SENDER.matcher(RequestHeader.parse(Frames.content(frame)).clientId());
            return id.lookingAt() ? Integer.parseInt(id.group(1)) : 0;
        } catch (RuntimeException noRequest) {
            return 0;
        }
    }

    @Override
    public boolean isCut() {
        return isCutFrom.test(sender);
    }
}
