package workbook.clients;

import static brokerfromscratch.testkit.check.Expect.expect;

import brokerfromscratch.testkit.random.From;
import brokerfromscratch.testkit.random.OneOf;
import brokerfromscratch.testkit.random.UpTo;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The random calls of step 1. A gateway may stop an upload early, so they compare with the rules on the page. {@code a3} is the
 * third reading that was added, and is of container a.
 */
public final class GatewayCalls {
    private final Gateway gateway = new Gateway();
    private final List<Reading> unacknowledged = new ArrayList<>();
    private int added;

    public void add(@OneOf({"a", "b", "c"}) String container, @From(1) @UpTo(3) int readings) {
        for (int i = 0; i < readings; i++) {
            var reading = SmallTopic.reading(container + ++added);
            unacknowledged.add(reading);
            gateway.add(reading);
        }
        verifyPending();
    }

    /** The readings of one container time out. The buffer has room for all. */
    public void upload(@OneOf({"none", "a", "b"}) String failing) throws InterruptedException {
        var byResult = unacknowledged.stream().collect(Collectors.partitioningBy(each -> each.container().equals(failing)));
        var producer = new ScriptedProducer(byResult.get(true).toArray(Reading[]::new));
        gateway.upload(producer);
        expect("the readings at the broker", SmallTopic.names(producer.readings())).toBe(SmallTopic.names(byResult.get(false)));
        unacknowledged.retainAll(byResult.get(true));
        verifyPending();
    }

    /** The buffer of the producer has room for so many records. */
    public void uploadWithRoomFor(@UpTo(3) int records) throws InterruptedException {
        var producer = new ScriptedProducer().withRoomFor(records);
        gateway.upload(producer);
        var sent = unacknowledged.subList(0, Math.min(unacknowledged.size(), Math.max(records, producer.readings().size())));
        expect("the readings at the broker", SmallTopic.names(producer.readings())).toBe(SmallTopic.names(sent));
        sent.clear();
        verifyPending();
    }

    private void verifyPending() {
        expect("the pending readings", SmallTopic.names(gateway.pending())).toBe(SmallTopic.names(unacknowledged));
    }
}
