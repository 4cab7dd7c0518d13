package brokerfromscratch.testkit.trial;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutionException;
import minibroker.testing.StoredRecord;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;

/** What the exercise's {@code Topics} does while {@code lab} judges a test. The methods are those of that class. */
public class JudgedTopics {
    public static final Duration TIMEOUT = Duration.ofSeconds(60);

    private final Turns turns = TestRun.current().turns();
    private final Trial trial = turns.trial();

    protected JudgedTopics() throws ExecutionException, InterruptedException {
        trial.topics().empty();
    }

    public static ConditionFactory eventually() {
        return Awaitility.await();
    }

    public void send(int partition, String... readings) throws ExecutionException, InterruptedException {
        for (var reading : readings) {
            trial.topics().send(partition, reading);
            turns.afterAction();
        }
    }

    public List<String> read(String topic) {
        return records(topic).stream().map(record -> record.keyText() + "=" + record.valueText()).toList();
    }

    public List<String> headers(String topic, String name) {
        return records(topic).stream().map(record -> record.header(name).text()).toList();
    }

    private List<StoredRecord> records(String topic) {
        return trial.cluster().awaitNewRecords(topic, 0);
    }

    public long committed(String group, int partition) throws ExecutionException, InterruptedException {
        return group.equals(ClientSettings.GROUP) ? trial.ledger().committed(partition) : 0;
    }
}
