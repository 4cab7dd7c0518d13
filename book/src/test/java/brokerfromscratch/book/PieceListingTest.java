package brokerfromscratch.book;

import static org.assertj.core.api.Assertions.assertThat;

import brokerfromscratch.lab.pieces.JavaFile;
import brokerfromscratch.lab.pieces.Piece;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("The listing of a piece")
class PieceListingTest {
    private static final List<String> CODE = """
        final class Log {
            private final List<String> lines = new ArrayList<>();
            Log() {
                lock();
                check();
            }
            void add(String line) {
                lock();
                // a reader may leave this out
                check();
                lines.add(line);
            }
            void check() {
            }
        }""".lines().toList();

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
         0 | 15 |                   | a new file
         0 | 15 | class Log {}      | replace the whole class
         1 |  2 |                   | at the top of the class
         2 |  6 |                   | after the field `lines`
         4 |  5 |                   | in the constructor
        10 | 11 |                   | in `add`
        12 | 14 |                   | after `add`
        12 | 14 | '    void a() {}' | replace `a`
        """)
    @DisplayName("names its place in words")
    void place(int start, int end, String removed, String place) {
        assertThat(listing(start, end, removed == null ? List.of() : List.of(removed)).heading())
            .isEqualTo("Piece 7: `Log.java`, " + place);
    }

    @Test
    @DisplayName("shows more lines above the change if two places differ only in a comment")
    void unique() {
        assertThat(listing(10, 11, List.of()).above()).isEqualTo(CODE.subList(6, 10));
    }

    @Test
    @DisplayName("marks only the lines that really change")
    void changedLines() {
        var listing = listing(2, 6, List.of("    Log(int size) {", "        lock();", "    }"));

        assertThat(listing.parts(listing.piece().added())).filteredOn(part -> part.sign() != PieceListing.Sign.KEPT)
            .map(part -> part.sign() + " " + String.join("", part.lines()).strip())
            .containsExactly("REMOVED Log(int size) {", "ADDED Log() {", "ADDED check();");
    }

    private static PieceListing listing(int start, int end, List<String> removed) {
        return new PieceListing(new Piece(31, 1, 7, "name", "Log.java", start, removed, CODE.subList(start, end), true,
            new JavaFile(List.of(), CODE), null));
    }
}
