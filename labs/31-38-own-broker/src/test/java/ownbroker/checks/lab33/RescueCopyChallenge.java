package ownbroker.checks.lab33;

import static brokerfromscratch.testkit.check.Expect.expect;

import brokerfromscratch.testkit.outside.Brokers;
import brokerfromscratch.testkit.outside.Caller;
import brokerfromscratch.testkit.outside.OnBrokers;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import ownbroker.checks.DataFiles;
import ownbroker.checks.Topic;

/** Only {@code ./lab check 33 --challenge} runs these checks. */
@OnBrokers(1)
@DisplayName("Lab 33, the challenge: A broker that keeps what it cuts off")
class RescueCopyChallenge {
    @Test
    @DisplayName("still has the readings after the damage in some file, even after a second accident")
    void twoAccidents(Brokers brokers, Caller caller) throws IOException {
        var readings = Topic.create(brokers, caller, "readings", 1);
        readings.write(0, "before");

        var first = accident(readings, "first");
        expectKept(readings, first, "One flipped bit has cost every reading after it, and no operator can get them back.");
        var second = accident(readings, "second");
        expectKept(readings, second, "Each accident needs a copy.");
        expectKept(readings, first, "It was there after the first accident, so the second one has overwritten its copy.");
    }

    /** Damages an acknowledged batch, and returns the value of the intact one after it. */
    private static String accident(Topic readings, String which) throws IOException {
        var damaged = "the reading that the " + which + " accident damages";
        var after = "the reading after the " + which + " accident's damage";
        readings.write(0, damaged);
        readings.write(0, after);
        readings.brokers().killAll();
        for (var place : DataFiles.lastPositionsOf(damaged, readings.brokers().data(1)).entrySet()) {
            try (var file = new RandomAccessFile(place.getKey().toFile(), "rw")) {
                file.seek(place.getValue());
                file.write(damaged.charAt(0) ^ 1);
            }
        }
        readings.brokers().note("one bit of the last batch but one flips");

        readings.brokers().startAll();
        readings.caller().expect("the records after the start", readings.read(0), List.of("before"),
            "The broker must still start, with everything before the damage.");
        return after;
    }

    private static void expectKept(Topic readings, String value, String why) {
        var isKept = DataFiles.contain(value, readings.brokers().data(1));
        expect("the files in log.dirs with \"" + value + "\"", isKept ? "some" : "none").toSatisfy(isKept, "at least one", why);
    }
}
