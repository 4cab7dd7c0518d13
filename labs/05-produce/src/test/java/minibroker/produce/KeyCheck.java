package minibroker.produce;

import static brokerfromscratch.testkit.check.Expect.expect;
import static java.nio.charset.StandardCharsets.UTF_8;

import brokerfromscratch.testkit.check.CheckFailure;
import brokerfromscratch.testkit.check.Must;
import brokerfromscratch.testkit.check.RandomCheck;
import brokerfromscratch.testkit.check.Step;
import brokerfromscratch.testkit.random.RandomCalls;
import java.util.HexFormat;
import java.util.Random;
import org.apache.kafka.clients.producer.internals.BuiltInPartitioner;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@Step(2)
@DisplayName("Choose the partition of a key")
class KeyCheck {
    private static void expectKafkas(byte[] key, int partitions) {
        var got = KeyPartitioner.partitionOf(key, partitions);
        var kafkas = BuiltInPartitioner.partitionForKey(key, partitions);
        expect("the partition of the key %s, of %d partitions".formatted(HexFormat.of().formatHex(key), partitions), got)
            .toBe(kafkas, misconception(KeyPartitioner.murmur2(key), partitions, got));
    }

    private static String misconception(int hash, int partitions, int got) {
        var start = CheckFailure.FITS + "the hash is " + hash + ". ";
        if (got == hash % partitions) {
            return start + "In Java, the remainder of a negative number is negative or 0. First clear the highest bit.";
        }
        if (got == Math.abs(hash) % partitions) {
            return start + "`Math.abs` changes almost all bits of a negative number, and Integer.MIN_VALUE stays negative. "
                + "Kafka only clears the highest bit.";
        }
        if (got == Math.floorMod(hash, partitions) || got == Integer.remainderUnsigned(hash, partitions)) {
            return start + "This is a valid partition, but another one than Kafka's producer chooses. It clears the highest "
                + "bit of the hash first.";
        }
        return "The hash is " + hash + ". Clear its highest bit, and take the remainder of the division by the number of "
            + "partitions.";
    }

    @Test
    @DisplayName("readings of a container go where Kafka's own producer sends them")
    @Must("same")
    void containers() {
        for (int container = 1; container <= 60; container++) {
            for (int partitions : new int[] {1, 3, 5, 12}) {
                expectKafkas(("c-" + container).getBytes(UTF_8), partitions);
            }
        }
    }

    @Test
    @DisplayName("any key has the partition that Kafka's own producer chooses")
    @Must("same")
    void anyKey() {
        expectKafkas(HexFormat.of().parseHex("a7d6506c"), 3);                     // its hash is Integer.MIN_VALUE
        for (int seed = 1; seed <= 2_000; seed++) {
            var random = new Random(seed);
            var key = new byte[random.nextInt(30)];
            random.nextBytes(key);
            expectKafkas(key, 1 + random.nextInt(60));
        }
    }

    @Test
    @DisplayName("a record without a key can go to any partition, but an empty key is a key")
    @Must("null")
    void noKey() {
        expect("the partition of a record without a key", KeyPartitioner.partitionOf(null, 3)).toBe(KeyPartitioner.ANY,
            "If all records without a key had the same partition, it would get most of the work. Let the producer choose.");
        expectKafkas(new byte[0], 3);
    }

    @RandomCheck
    void randomCalls() {
        RandomCalls.compare(KeyCalls.class);
    }
}
