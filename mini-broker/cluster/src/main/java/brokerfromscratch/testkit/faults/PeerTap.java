package brokerfromscratch.testkit.faults;

import brokerfromscratch.brokers.Frames;
import brokerfromscratch.brokers.Link;
import java.time.Duration;
import java.util.function.IntPredicate;
import java.util.regex.Pattern;
import org.apache.kafka.common.requests.RequestHeader;

/**
 * Cuts a connection between brokers, depending on which broker has opened it. All of them use the same address for a peer, so
 * only the client id of the first request shows that: {@code replica-2}, or {@code quorum-2-fetch}.
 */
final class PeerTap implements Link.Tap {
    private static final Pattern SENDER = Pattern.compile("[a-z]+-(\\d)\\b");

    private final IntPredicate isCutFrom;
    private final Frames requests = new Frames();
    private volatile int sender;                        // 0 until it is known

    PeerTap(IntPredicate isCutFrom) {
        this.isCutFrom = isCutFrom;
    }

    @Override
    public void passToBroker(byte[] bytes, Link.Lane lane) throws InterruptedException {
        for (var frame : requests.add(bytes)) {
            sender = sender == 0 ? senderOf(frame) : sender;
            lane.pass(frame, Duration.ZERO);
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
