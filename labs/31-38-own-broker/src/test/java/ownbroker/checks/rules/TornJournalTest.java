package ownbroker.checks.rules;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("33")
@Tag("33-intact-entries")
@DisplayName("Lab 33, step 2: Journal.findEntries")
class TornJournalTest extends Scenario {
    private static final int HEADER_BYTES = 12;
    private static final int ENTRY_BYTES = HEADER_BYTES + 4;
    private static final List<String> WRITTEN = List.of("1 ship", "1 door", "2 cold");

    private Path data;

    @BeforeEach
    void start() throws IOException {
        Yours.need("Journal", "findEntries");
        data = newFolder();
        // Step 1 has a findEntries, too. Only step 2's constructor cuts off what it leaves.
        var file = Files.write(data.resolve("journal"), new byte[1]);
        tell("A journal has a single byte, and the broker starts.");
        var journal = open();
        var isUntouched = journal.call("size").equals(0) && Files.size(file) == 1;
        close(journal);
        if (isUntouched) {
            Assumptions.abort("needs the Journal that cuts off a torn tail");
        }
    }

    @Test
    @Order(1)
    @DisplayName("an undamaged journal keeps every entry")
    void undamaged() throws IOException {
        expectKept(fileWith(WRITTEN), WRITTEN, "Nothing is damaged.");
        var withEmpty = List.of("1 ship", "2 ", "2 door", "3 ");
        expectKept(fileWith(withEmpty), withEmpty, "An entry whose request has no bytes is valid, even at the end.");
    }

    @Test
    @Order(2)
    @DisplayName("an entry that ends too early is left out")
    void cutShort() throws IOException {
        for (var missing : List.of(1, 4, 5, ENTRY_BYTES - 1)) {
            var file = fileWith(WRITTEN);
            tell("The last %d bytes never reach the disk.", missing);
            expectKept(Arrays.copyOf(file, file.length - missing), WRITTEN.subList(0, 2), "The third entry is incomplete.");
        }
    }

    @Test
    @Order(3)
    @DisplayName("an entry with a wrong byte is left out, and so are all later ones")
    void wrongByte() throws IOException {
        for (var position : List.of(HEADER_BYTES + 1, 11, 0)) {
            var file = fileWith(WRITTEN);
            file[ENTRY_BYTES + position] ^= 1;
            tell("The file has its full length, but one bit changes in byte %d of the second entry.", position);
            expectKept(file, WRITTEN.subList(0, 1), "The second entry isn't what was written, and the third may depend on it.");
        }
    }

    @Test
    @Order(4)
    @DisplayName("zeros or garbage at the end are no entry")
    void garbage() throws IOException {
        for (var length : List.of(0, 1_000, -1, -HEADER_BYTES, -100, Integer.MAX_VALUE, Integer.MIN_VALUE)) {
            var file = fileWith(WRITTEN);
            tell("A crash leaves 24 more bytes. As a header, they read %d for the length, and 0 for the rest.", length);
            var longer = ByteBuffer.wrap(Arrays.copyOf(file, file.length + 24)).putInt(file.length + 4, length);
            expectKept(longer.array(), WRITTEN, "Nobody appended those bytes.");
        }
    }

    @Test
    @Order(5)
    @DisplayName("exactly the intact entries are kept, in generated situations")
    void generated() throws IOException {
        new JournalSituations(this).findEntries();
    }

    /** Returns the file that {@code append} writes. An entry is given as its term and its request. */
    private byte[] fileWith(List<String> entries) throws IOException {
        startOver();
        tell("A journal has the entries %s, each with its term and its request.", entries);
        Files.deleteIfExists(data.resolve("journal"));
        var journal = open();
        entries.forEach(entry ->
            journal.call("append", Yours.create("Entry", entry.charAt(0) - '0', entry.substring(2).getBytes(UTF_8))));
        close(journal);
        return Files.readAllBytes(data.resolve("journal"));
    }

    private void expectKept(byte[] file, List<String> expected, String why) throws IOException {
        tell("The broker starts.");
        Files.write(data.resolve("journal"), file);
        var journal = open();
        var found = new ArrayList<String>();
        for (int index = 0; index < (int) journal.call("size"); index++) {
            var entry = journal.get("read", index);
            found.add(entry.call("term") + " " + new String((byte[]) entry.call("request"), UTF_8).replace('\0', '?'));
        }
        close(journal);
        expect("the entries", expected, found, why);
    }

    private Yours open() {
        return closedLater(Yours.create("Journal", data));
    }
}
