package brokerfromscratch.playground.replication;

import brokerfromscratch.playground.game.Words;
import brokerfromscratch.recording.Logs.Entry;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;

/** The records of a game. The picture shows one as a letter, and its value is "reading" with that letter. */
final class Readings {
    static final TopicPartition PARTITION = new TopicPartition("readings", 0);
    static final int MOST = 26;
    private static final int MOST_NAMED = 4;
    private static final String PREFIX = "reading ";

    private Readings() {}

    static String letter(int number) {
        return String.valueOf((char) ('a' + number));
    }

    /** Returns all letters, as in "a, b and c". */
    static String listed(List<Entry> entries) {
        return Words.listed(entries.stream().map(Entry::value).toList());
    }

    /** Returns the letters between backticks, for a sentence; or their number, if they are many. */
    static String inWords(List<Entry> entries) {
        if (entries.size() > MOST_NAMED) {
            return Words.counted(entries.size(), "record");
        }
        return Words.listed(entries.stream().map(entry -> "`" + entry.value() + "`").toList());
    }

    static SimpleRecord record(String letter, long timestampMs) {
        return new SimpleRecord(timestampMs, null, (PREFIX + letter).getBytes(StandardCharsets.UTF_8));
    }

    static List<Entry> in(MemoryRecords records) {
        var entries = new ArrayList<Entry>();
        for (var batch : records.batches()) {
            batch.forEach(record -> entries.add(new Entry((int) record.offset(),
                StandardCharsets.UTF_8.decode(record.value()).toString().substring(PREFIX.length()),
                batch.partitionLeaderEpoch())));
        }
        return entries;
    }

    /** Returns the letters of the records in a request, a response or a file. */
    static List<String> lettersIn(byte[] bytes) {
        var text = new String(bytes, StandardCharsets.ISO_8859_1);
        var letters = new ArrayList<String>();
        for (int at = text.indexOf(PREFIX); at >= 0 && at + PREFIX.length() < text.length(); at = text.indexOf(PREFIX, at + 1)) {
            letters.add(text.substring(at + PREFIX.length(), at + PREFIX.length() + 1));
        }
        return letters;
    }
}
