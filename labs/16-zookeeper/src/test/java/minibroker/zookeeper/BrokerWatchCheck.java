package minibroker.zookeeper;

import static brokerfromscratch.testkit.check.Expect.expect;

import brokerfromscratch.testkit.check.Must;
import brokerfromscratch.testkit.check.Step;
import brokerfromscratch.testkit.zookeeper.SteppedClient;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import minibroker.metadata.MetadataImage;
import minibroker.metadata.MetadataRecord;
import minibroker.metadata.MetadataRecord.BrokerRegistrationChangeRecord;
import minibroker.metadata.MetadataRecord.RegisterBrokerRecord;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@Step(2)
@DisplayName("Notice that a broker is gone")
class BrokerWatchCheck {
    private static final long BROKER_EPOCH = 3_000_000_000L;
    private static final List<Integer> IDS = List.of(1, 2, 11, 200);

    @AutoClose
    private final Sessions sessions = new Sessions();
    private final SteppedClient controller = sessions.open();
    private final List<List<Integer>> reports = new ArrayList<>();          // gone() at each call of onChange
    private final BrokerWatch watch = new BrokerWatch(controller.zooKeeper(), () -> reports.add(gone()));
    private MetadataImage image = MetadataImage.of(
        IDS.stream().<MetadataRecord>map(id -> new RegisterBrokerRecord(id, BROKER_EPOCH + id, Map.of(), null)).toList());

    private List<Integer> gone() {
        return watch.fencings(image).stream().map(BrokerRegistrationChangeRecord::brokerId).sorted().toList();
    }

    private SteppedClient register(int id) {
        var broker = sessions.open();
        broker.write(Op.createEphemeral(Nodes.BROKER_IDS + "/" + id, ""));
        return broker;
    }

    private void startWith(Integer... alive) {
        List.of(alive).forEach(this::register);
        watch.watch();
        controller.settle();
    }

    @Test
    @DisplayName("three brokers disappear, one after the other, and each time the controller is told")
    @Must("follows")
    void follows() {
        var brokers = Stream.of(1, 2, 200).map(this::register).toList();
        startWith(11);
        for (var broker : brokers) {
            broker.expire();
            controller.settle();
        }
        expect("the calls of onChange", reports.size()).toBe(4,
            "There was a first list, and three changes. A watch is called only once: does each read set the next one?");
        expect("the fenced brokers at the last call", reports.get(3)).toBe(List.of(1, 2, 200),
            "Only broker 11 is left. Do you store the new list before you call onChange?");
    }

    @Test
    @DisplayName("brokers are fenced even if they disappeared before the first list")
    @Must("gone")
    void before() {
        startWith(11, 200);
        expect("the fenced brokers", gone()).toBe(List.of(1, 2),
            "The nodes are \"11\" and \"200\": texts, not numbers. Compare them with the image, not with the list before.");
        watch.fencings(image).forEach(record -> image = image.with(record));
        expect("the available brokers after your records", IDS.stream().filter(image::isAvailable).toList())
            .toBe(List.of(11, 200), "A record has an effect only with the epoch of that broker, and with fenced = true.");
    }

    @Test
    @DisplayName("a broker that is fenced already gets no record")
    @Must("gone")
    void once() {
        image = image.with(new BrokerRegistrationChangeRecord(2, BROKER_EPOCH + 2, true));
        startWith(11, 200);
        expect("the fenced brokers", gone()).toBe(List.of(1),
            "Broker 2 is fenced already. The controller asks again after each change, so it would write for ever.");
    }

    @Test
    @DisplayName("nobody is fenced before the first list has arrived")
    @Must("unknown")
    void unknown() {
        watch.watch();
        expect("the fenced brokers", gone()).toBe(List.of(), "An unknown list is not an empty one: you would fence all brokers.");
    }

    @Test
    @DisplayName("a new broker is not fenced because of an old list")
    @Must("unknown")
    void outdated() {
        startWith(1, 2, 11);
        register(200);
        List<Integer> meanwhile = controller.resultOf(then ->
            controller.zooKeeper().read(Nodes.METADATA, node -> then.accept(gone())));
        expect("the fenced brokers between the watch and the next list", meanwhile).toBe(List.of(),
            "Broker 200 has just started. Your watch was called, so you know that your list is out of date.");
    }
}
