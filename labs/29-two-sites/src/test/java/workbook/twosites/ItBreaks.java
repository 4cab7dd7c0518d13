package workbook.twosites;

import brokerfromscratch.testkit.Clients;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;

/** {@code lab break 29}: a site is lost, and a consumer continues at the same offset on the other one. */
final class ItBreaks {
    private static final TopicPartition ORIGINAL = new TopicPartition(Reading.TOPIC, 0);
    private static final TopicPartition COPY = new TopicPartition(Reading.copyFrom("east"), 0);
    private static final int WRITTEN = 1_000;
    private static final int DELETED = 200;
    private static final int PROCESSED = 700;

    private ItBreaks() {}

    public static void main(String[] arguments) throws Exception {
        try (var sites = new SmallSites(); var east = Clients.of(sites.address("east"));
                var west = Clients.of(sites.address("west"))) {
            sites.start(1);
            write(east);
            var atWest = west.consumer();
            while (atWest.endOffsets(List.of(COPY)).get(COPY) < WRITTEN - DELETED) {
                sites.work();
            }
            var atEast = east.consumer();
            var last = east.read(ORIGINAL, PROCESSED - DELETED).get(PROCESSED - DELETED - 1);
            System.out.println("east has " + (atEast.endOffsets(List.of(ORIGINAL)).get(ORIGINAL) - DELETED)
                + " readings, and the mirror has copied all of them to west.");
            var offset = last.offset() + 1;
            System.out.println("  at east, the monitor has processed " + last.value() + "; its next offset is " + offset);
            sites.killEast();
            System.out.println("east is lost.");
            atWest.assign(List.of(COPY));
            atWest.seek(COPY, offset);
            var next = Clients.next(atWest, 1).get(0);
            System.out.println("  at west, the monitor continues at offset " + next.offset() + ", and gets " + next.value());
            System.out.println("It has skipped " + (Long.parseLong(next.value().split(" ")[1]) - offset)
                + " readings, without an error.");
        }
    }

    /** East is older than its mirror: retention has deleted its first records. */
    private static void write(Clients east) throws Exception {
        var producer = east.producer();
        for (int number = 0; number < WRITTEN; number++) {
            producer.send(new ProducerRecord<>(Reading.TOPIC, "container-7", "reading " + number));
        }
        producer.flush();
        east.admin().deleteRecords(Map.of(ORIGINAL, RecordsToDelete.beforeOffset(DELETED))).all().get();
    }
}
