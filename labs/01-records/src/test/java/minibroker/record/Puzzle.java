package minibroker.record;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** {@code lab diagnose 01}: shows what the classes of this lab, with one bug, make of some bytes. */
final class Puzzle {
    private Puzzle() {}

    public static void main(String[] arguments) {
        System.out.println("The code writes three numbers:");
        for (var number : List.of(1, -1, 300)) {
            var buffer = ByteBuffer.allocate(10);
            Varint.writeInt(buffer, number);
            System.out.printf("  %4d   %s%n", number, Readings.hex(buffer.flip()));
        }
        System.out.println("Kafka's producer writes two records, c-1=\"-18.1\" and c-2=\"\". The code reads them:");
        var batch = Readings.batch(0, Readings.reading(1_000, "c-1", "-18.1"), Readings.reading(1_001, "c-2", ""));
        for (var record : BatchRecords.of(batch, 0)) {
            System.out.println("  key " + text(record.key()) + ", value " + text(record.value()));
        }
        System.out.printf("Their batch has %d bytes. Only the first 70 arrive, and the code inspects them:%n", batch.limit());
        System.out.println("  " + inspected(Readings.copy(batch.duplicate().limit(70))));
        System.out.println("All bytes arrive, and the code writes the broker's time into the header:");
        System.out.println("  before   " + shown(BatchHeader.read(batch, 0)));
        BatchStamp.logAppendTime(batch, 0, batch.limit(), 5_000);
        System.out.println("  after    " + shown(BatchHeader.read(batch, 0)));
    }

    private static String inspected(ByteBuffer bytes) {
        try {
            var finding = BatchValidator.inspect(bytes, 0, bytes.limit());
            return finding.verdict() + ": " + finding.text();
        } catch (RuntimeException e) {
            return e.getClass().getSimpleName() + ": " + e.getMessage();
        }
    }

    private static String text(ByteBuffer bytes) {
        return bytes == null ? "null" : '"' + StandardCharsets.UTF_8.decode(bytes).toString() + '"';
    }

    private static String shown(BatchHeader header) {
        return "crc %08x, attributes %d, maxTimestamp %d".formatted(header.crc(), header.attributes(), header.maxTimestamp());
    }
}
