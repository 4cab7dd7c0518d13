package brokerfromscratch.book;

import static org.assertj.core.api.Assertions.assertThat;

import brokerfromscratch.lab.pieces.Pieces;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("The picture of the small broker's classes")
class PicturesTest {
    private static final Path ROOT = Path.of(System.getProperty("book.root"));
    private static final Pieces PIECES = Pieces.read(ROOT.resolve(PieceBlocks.MODULE));

    @ParameterizedTest(name = "lab {0}")
    @ValueSource(ints = {31, 32, 33, 34, 35, 36, 37, 38})
    @DisplayName("names exactly the classes of a lab's program, and marks all new ones but no unchanged one")
    void classes(int lab) throws IOException {
        var before = PIECES.programAfter(lab, 0);
        var after = PIECES.programAfter(lab + 1, 0);

        var picture = Pictures.classesAfter(Files.readString(ROOT.resolve("book/pictures/own-classes.svg")), lab);

        assertThat(filesIn(picture, "box|marked")).containsExactlyInAnyOrderElementsOf(after.keySet());
        assertThat(filesIn(picture, "box")).isSubsetOf(before.keySet());
        assertThat(filesIn(picture, "marked")).isNotEmpty().noneMatch(file -> after.get(file).equals(before.get(file)));
    }

    private static List<String> filesIn(String picture, String boxStyles) {
        return Pattern.compile("<rect class=\"(?:" + boxStyles + ")\".*>(\\w+)</text>").matcher(picture).results()
            .map(box -> "ownbroker/" + box.group(1) + ".java").toList();
    }
}
