package brokerfromscratch.testkit.trial;

import brokerfromscratch.testkit.faults.Call;
import brokerfromscratch.testkit.faults.Observer;
import java.util.EnumSet;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.requests.AbstractResponse;

/** Follows a trial's requests and faults. It sees each response before the client does, so the ledger is never behind. */
final class Traffic implements Observer {
    /** An idle consumer sends these all the time, so only the others are work in progress. */
    private static final Set<ApiKeys> ROUTINE = EnumSet.of(ApiKeys.FETCH, ApiKeys.HEARTBEAT);
    private static final Set<ApiKeys> OF_START = EnumSet.of(ApiKeys.JOIN_GROUP, ApiKeys.SYNC_GROUP, ApiKeys.INIT_PRODUCER_ID);

    private final Story story;
    private final Bookkeeper bookkeeper;
    private final Set<Call> open = ConcurrentHashMap.newKeySet();
    private final Set<Call> delayed = ConcurrentHashMap.newKeySet();
    private final AtomicInteger faults = new AtomicInteger();

    Traffic(Story story, Bookkeeper bookkeeper) {
        this.story = story;
        this.bookkeeper = bookkeeper;
    }

    int faults() {
        return faults.get();
    }

    /** True if a client waits for the broker. */
    boolean hasOpenRequest() {
        return !open.isEmpty();
    }

    /** True if a client waits because a rule has delayed its request. */
    boolean hasDelayedRequest() {
        return !delayed.isEmpty();
    }

    /** Call this when a client has ended, because its last requests may never be answered. */
    void forgetOpenRequests() {
        open.clear();
    }

    @Override
    public void request(Call call) {
        if (!ROUTINE.contains(call.header().apiKey())) {
            open.add(call);
        }
    }

    @Override
    public void fault(Call call, String what) {
        open.remove(call);
        if (what.contains("delayed")) {
            delayed.add(call);
        }
        faults.incrementAndGet();
        story.tell("fault", call.header().apiKey().name + " " + what.replace(" by a rule", ""));
    }

    @Override
    public void unanswered(Call call) {
        open.clear();
        delayed.clear();
    }

    @Override
    public void response(Call call, AbstractResponse response) {
        bookkeeper.enter(call, response);
        if (delayed.remove(call) || OF_START.contains(call.header().apiKey())) {
            story.note();
        }
        open.remove(call);
    }
}
