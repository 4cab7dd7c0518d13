package workbook.operations;

import static brokerfromscratch.testkit.check.Expect.expect;
import static java.time.Duration.ofDays;
import static java.time.Duration.ofHours;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;

import brokerfromscratch.testkit.check.Must;
import brokerfromscratch.testkit.check.RandomCheck;
import brokerfromscratch.testkit.check.Step;
import brokerfromscratch.testkit.random.RandomCalls;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@Step(1)
@DisplayName("Size the cluster")
class SizingCheck {
    private static final long MB = 1_000_000;

    private static Workload load(int recordsPerSecond, int bytesPerRecord, int groups) {
        return new Workload(recordsPerSecond, bytesPerRecord, ofDays(1), groups, 100);
    }

    /** Accepts what is needed, and up to half as much again. */
    private static void expectEnough(String what, long found, long needed, String ifTooLittle, String ifTooMuch) {
        var most = needed + (needed + 1) / 2;
        expect(what, found).toSatisfy(found >= needed && found <= most, "from " + needed + " to " + most,
                found < needed ? ifTooLittle : ifTooMuch + " A reserve may add up to half.");
    }

    @Test
    @DisplayName("there are partitions for the records of the outage, and for those that arrive meanwhile")
    @Must("partitions")
    void catchesUp() {
        var sizing = new Sizing(load(1_000, 200, 3), 3, 3);
        var tooMany = "Each group has consumers of its own, so neither groups nor replicas matter here.";
        expectEnough("partitions for 1,000 records/s, 100 for each consumer, an hour down, 15 minutes to catch up",
                sizing.partitions(ofHours(1), ofMinutes(15)), 50,
                "In these 15 minutes, the group must process the records of 75: the producers do not wait for it.", tooMany);
        expectEnough("the same with 10 minutes down and 100 to catch up", sizing.partitions(ofMinutes(10), ofMinutes(100)), 11,
                "Ten consumers only keep up. If you divide whole numbers, divide last.", tooMany);
    }

    @Test
    @DisplayName("a part of a consumer needs a whole partition")
    @Must("partitions")
    void roundsUp() {
        expectEnough("partitions for 110 records/s, 100 for each consumer, a minute down, an hour to catch up",
                new Sizing(load(110, 200, 1), 1, 1).partitions(ofMinutes(1), ofHours(1)), 2,
                "1.12 consumers are needed, and a partition cannot be shared. Round up.", "Two are enough.");
    }

    @Test
    @DisplayName("the disks have room for each replica")
    @Must("disk")
    void countsReplicas() {
        expectEnough("bytes on each of 6 brokers, for a day of 200 kB/s, 12 partitions with 3 replicas, segments of 1 MB",
                new Sizing(load(1_000, 200, 1), 6, 3).diskBytesPerBroker(12, MB), 8_646 * MB,
                "A day has 17,280 MB, which is more than an int can hold. The followers store all of it, too.",
                "Six brokers share the 36 replicas.");
    }

    @Test
    @DisplayName("the disks have room for the segment that retention cannot delete yet")
    @Must("disk")
    void countsSegments() {
        expectEnough("bytes on each of 3 brokers, for a day of 2 kB/s, 30 partitions with 3 replicas, segments of 1,000 MB",
                new Sizing(load(10, 200, 1), 3, 3).diskBytesPerBroker(30, 1_000 * MB), 30_172_800_000L,
                "Retention deletes only complete segments, so each replica can have nearly one more than it must keep.",
                "One more segment for each replica is enough.");
    }

    @Test
    @DisplayName("the disks are sized for the broker with the most replicas")
    @Must("disk")
    void fullestBroker() {
        expectEnough("bytes on the fullest of 5 brokers, for a day of 200 kB/s, 3 partitions with 2 replicas, segments of 1 MB",
                new Sizing(load(1_000, 200, 1), 5, 2).diskBytesPerBroker(3, MB), 11_522 * MB,
                "The average broker has 1.2 replicas, but a replica cannot be split: one broker has two.",
                "No broker has more than two of the six replicas.");
    }

    @Test
    @DisplayName("the network carries each record to each follower and to each group")
    @Must("network")
    void countsReaders() {
        var tooLittle = "Each group fetches each record, and so does each follower.";
        var tooMuch = "The leader is a replica, but it fetches nothing, and groups read only from the leader.";
        expectEnough("bytes sent for 200 kB/s, 3 replicas and 4 groups",
                new Sizing(load(1_000, 200, 4), 6, 3).bytesOutPerSecond(), 1_200_000, tooLittle, tooMuch);
        expectEnough("the same with 1 replica and 1 group", new Sizing(load(1_000, 200, 1), 6, 1).bytesOutPerSecond(),
                200_000, tooLittle, tooMuch);
        expectEnough("bytes sent for 3,000 MB/s, 2 replicas and 1 group",
                new Sizing(load(3_000_000, 1_000, 1), 60, 2).bytesOutPerSecond(), 6_000 * MB,
                "This is more than an int can hold, and the product of two ints is an int. Convert one of them first.", tooMuch);
    }

    @Test
    @DisplayName("the buffer holds the records of the outage, and the batches that are not full yet")
    @Must("buffer")
    void countsBatches() {
        var tooMuch = "The producer has each record once, whatever the number of replicas and groups.";
        expectEnough("the buffer for 30 s of 2 MB/s to 1 partition",
                new Sizing(load(10_000, 200, 2), 3, 3).bufferBytes(1, ofSeconds(30)), 60 * MB,
                "Nothing leaves the buffer during the outage.", tooMuch);
        expectEnough("the buffer for 30 s of 2 kB/s to 300 partitions",
                new Sizing(load(10, 200, 2), 3, 3).bufferBytes(300, ofSeconds(30)), 300L * Sizing.BATCH_BYTES,
                "Each partition gets one record, and so a batch of its own. A batch takes BATCH_BYTES from its first record on.",
                tooMuch);
        expectEnough("the buffer for 30 s of 170 kB/s to 300 partitions",
                new Sizing(load(850, 200, 2), 3, 3).bufferBytes(300, ofSeconds(30)), 600L * Sizing.BATCH_BYTES,
                "Each partition gets 17,000 bytes. They fill one batch, and begin a second one.", tooMuch);
    }

    @RandomCheck
    void randomCalls() {
        RandomCalls.check(SizingCalls.class);
    }
}
