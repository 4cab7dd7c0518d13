package ownbroker.checks.rules;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

/** Writes journals with entries of all sizes, damages them, and starts a {@code Journal} on each. */
final class JournalSituations extends Situations {
    private static final int HEADER_BYTES = 12;
    private static final int LENGTH_AT = 4;
    private static final int TERM_AT = 8;
    /** A frame can have up to 100 MB, but the test's heap must have room for an answer that copies the entry. */
    private static final int LARGEST_BYTES = 65 * 1024 * 1024;
    private static final long LONGEST_FILE_BYTES = 3_000_000_000L;
    /** In term 0, these four bytes give an entry the CRC 0, as one in four billion has. */
    private static final int REQUEST_WITH_CRC_0 = 0x91978DF7;
    private static final int ENTRIES_TOLD = 8;
    private static final int MANY_ENTRIES = 1_200;

    private final Path data;
    private final List<Written> written = new ArrayList<>();
    private long deepestStack;

    private record Written(int term, int start, int end) {}

    JournalSituations(Scenario test) throws IOException {
        super(test);
        data = test.newFolder();
        sandbox.after("Journal.bytesBetween", this::noteStackDepth);
    }

    void findEntries() throws IOException {
        generate(200, () -> {
            var intact = anyJournal();
            var found = dice.oneIn(6) ? intact : damaged(intact);
            var firstChange = Arrays.mismatch(intact, found);
            var kept = written.stream().filter(each -> firstChange == -1 || each.end() <= firstChange).toList();
            Files.deleteIfExists(data.resolve("journal"));
            Files.write(data.resolve("journal"), found);
            expectKept(kept, intact);
        });
        largestEntry();
        entryWithCrc0();
        longestFile();
    }

    private byte[] anyJournal() {
        written.clear();
        var file = new ByteArrayOutputStream();
        var count = dice.laterOneIn(50) ? MANY_ENTRIES : dice.size(0, 6);
        // A single broker writes the term 0.
        var term = dice.oneOf(0, 0, 1, 2) * (dice.laterOneIn(5) ? 40_000 : 1);
        var request = new byte[0];
        for (int index = 0; index < count; index++) {
            term += term > 0 && dice.oneIn(3) ? dice.oneOf(1, 3) : 0;
            // A retry has the same bytes as the request before it.
            request = index > 0 && dice.oneIn(8) ? request : anyRequest(count);
            var entry = ByteBuffer.allocate(HEADER_BYTES + request.length).put(HEADER_BYTES, request);
            written.add(new Written(term, file.size(), file.size() + entry.capacity()));
            file.writeBytes(withHeader(entry, term).array());
        }
        tell("A journal has %s.", entries(count));
        written.stream().limit(count > ENTRIES_TOLD ? 0 : count).forEach(each ->
            tell("Bytes %d to %d have an entry of term %d.", each.start(), each.end() - 1, each.term()));
        return file.toByteArray();
    }

    private byte[] anyRequest(int entries) {
        var isLarge = entries <= ENTRIES_TOLD && dice.laterOneIn(8);
        var size = isLarge ? dice.oneOf(200, 300, 5_000, 9_000, 40_000, 70_000, 1_100_000) : dice.oneOf(0, 1, 12, 30, 30, 100);
        var request = new byte[size];
        var head = dice.bytes(dice.oneIn(6) ? 0 : Math.min(size, 100));
        System.arraycopy(head, 0, request, 0, head.length);
        return request;
    }

    private static ByteBuffer withHeader(ByteBuffer entry, int term) {
        entry.putInt(LENGTH_AT, entry.capacity() - HEADER_BYTES).putInt(TERM_AT, term);
        return entry.putInt(0, (int) Yours.callStatic("Journal", "crcOf", entry));
    }

    private byte[] damaged(byte[] intact) {
        if (written.isEmpty() || dice.oneIn(5)) {
            return withTail(intact);
        }
        var entry = written.get(dice.edgeOr(0, written.size() - 1));
        var at = dice.oneIn(2) ? entry.start() + dice.between(0, HEADER_BYTES - 1) : dice.edgeOr(entry.start(), entry.end() - 1);
        var file = intact.clone();
        switch (dice.between(0, 3)) {
            case 0 -> {
                tell("The file ends after %d bytes.", at);
                return Arrays.copyOf(file, at);
            }
            case 1 -> {
                var end = dice.oneOf(entry.end(), file.length);
                tell("The file has its full length, but the bytes %d to %d are zeros.", at, end - 1);
                Arrays.fill(file, at, end, (byte) 0);
            }
            default -> {
                tell("One bit changes in byte %d.", at);
                file[at] ^= (byte) (1 << dice.oneOf(0, 1, 4, 7));
            }
        }
        return file;
    }

    private byte[] withTail(byte[] intact) {
        var count = dice.oneOf(1, 11, 12, 13, 24, 100, 4_096);
        var tail = ByteBuffer.wrap(dice.oneIn(3) ? new byte[count] : dice.bytes(count));
        tell("A crash leaves %d more bytes.", count);
        if (count >= HEADER_BYTES) {
            var room = count - HEADER_BYTES;
            tail.putInt(LENGTH_AT, dice.oneOf(0, room, room + 1, -1, -HEADER_BYTES, -intact.length - HEADER_BYTES, 300_000_000,
                Integer.MAX_VALUE - HEADER_BYTES, Integer.MAX_VALUE - HEADER_BYTES + 1, Integer.MIN_VALUE + room));
            tell("As a header, they read %d for the length.", tail.getInt(LENGTH_AT));
        }
        return ByteBuffer.allocate(intact.length + count).put(intact).put(tail).array();
    }

    private void expectKept(List<Written> kept, byte[] intact) throws IOException {
        var journal = start(kept.size());
        for (int index = 0; index < kept.size(); index++) {
            var expected = kept.get(index);
            var entry = journal.get("read", index);
            expect("the term of entry " + index, expected.term(), entry.call("term"), "Raft compares journals by these terms.");
            var request = (byte[]) entry.call("request");
            if (!Arrays.equals(request, 0, request.length, intact, expected.start() + HEADER_BYTES, expected.end())) {
                fail("read(" + index + ") returns other bytes than were written.", "A Place covers an entry with its header.");
            }
        }
        Scenario.close(journal);
    }

    /** The request is all zeros, so the file can be a hole that no disk has to write. */
    private void largestEntry() throws IOException {
        test.startOver();
        tell("A journal has one undamaged entry of %d bytes.", HEADER_BYTES + LARGEST_BYTES);
        Files.deleteIfExists(data.resolve("journal"));
        try (var file = new RandomAccessFile(data.resolve("journal").toFile(), "rw")) {
            file.write(withHeader(ByteBuffer.allocate(HEADER_BYTES + LARGEST_BYTES), 0).array(), 0, HEADER_BYTES);
            file.setLength(HEADER_BYTES + LARGEST_BYTES);
        }
        Scenario.close(start(1));
    }

    private void entryWithCrc0() throws IOException {
        test.startOver();
        tell("A journal has one undamaged entry, whose CRC happens to be 0.");
        var entry = ByteBuffer.allocate(HEADER_BYTES + Integer.BYTES).putInt(HEADER_BYTES, REQUEST_WITH_CRC_0);
        Files.deleteIfExists(data.resolve("journal"));
        Files.write(data.resolve("journal"), withHeader(entry, 0).array());
        Scenario.close(start(1));
    }

    /** An answer that reads the file in one piece may refuse to start, because no array is that long and nothing is lost. */
    private void longestFile() throws IOException {
        test.startOver();
        tell("A journal has %d bytes, and its second entry is damaged.", LONGEST_FILE_BYTES);
        tell("The broker starts.");
        var first = withHeader(ByteBuffer.allocate(HEADER_BYTES + 1), 0).array();
        var path = Files.write(test.newFolder().resolve("journal"), Arrays.copyOf(first, first.length + HEADER_BYTES));
        Yours journal;
        try (var file = new PaddedFile(path, LONGEST_FILE_BYTES)) {
            journal = findEntriesIn(file);
        } catch (AssertionError refusal) {
            if (readsInParts(path)) {
                throw refusal;
            }
            return;
        }
        expectEntries(1, journal);
    }

    private boolean readsInParts(Path path) throws IOException {
        try (var file = new PaddedFile(path, Files.size(path))) {
            findEntriesIn(file);
            return file.wasReadInParts();
        }
    }

    private Yours findEntriesIn(PaddedFile file) throws IOException {
        var journal = Yours.create("Journal", test.newFolder());
        Scenario.close(journal);
        journal.write("file", file);
        journal.call("findEntries");
        return journal;
    }

    private Yours start(int expected) {
        tell("The broker starts.");
        var journal = test.closedLater(Yours.create("Journal", data));
        expectEntries(expected, journal);
        return journal;
    }

    private void expectEntries(int expected, Yours journal) {
        expectBetween("the number of entries", expected, expected, (int) journal.call("size"),
            "An entry that is exactly as append wrote it was cut off, and a client may have been told that it is stored.",
            "The first entry that isn't as append wrote it must go, and the later ones may depend on it.");
        if (deepestStack > MANY_ENTRIES / 2) {
            fail("The stack grows with each entry.", "A real journal has millions of them, and the broker wouldn't start.");
        }
    }

    /** Looks only now and then, because it's slow. */
    private void noteStackDepth() {
        if (sandbox.callsOf("Journal.bytesBetween") % 200 == 0) {
            deepestStack = Math.max(deepestStack, StackWalker.getInstance().walk(Stream::count));
        }
    }
}
