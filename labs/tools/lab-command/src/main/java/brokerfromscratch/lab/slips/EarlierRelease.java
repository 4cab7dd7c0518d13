package brokerfromscratch.lab.slips;

import brokerfromscratch.lab.EditorText;
import brokerfromscratch.lab.pieces.Piece;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Set;

/**
 * Recognizes the statements of an earlier release's pieces, so that our own corrections don't look like a reader's slips.
 * EarlierReleaseFile, among the tests, writes their hashes.
 */
final class EarlierRelease {
    private static final Set<String> HASHES = read();

    private EarlierRelease() {}

    /** True if the reader has what the book used to print, and our side is newer. */
    static boolean explains(Difference difference, String member) {
        return (difference.yours().isEmpty() || HASHES.contains(hash(member, difference.yours().shape())))
            && !HASHES.contains(hash(member, difference.ours().shape()));
    }

    /** True if the reader's whole member is as the book printed it, and we have only moved or repeated one of its lines. */
    static boolean explainsOrder(Difference difference, String member, Code yours) {
        return HASHES.contains(hash(member, yours.words())) && yours.sharedWith(difference.ours()) > 0;
    }

    /** True if the earlier release had none of the statements that a piece adds. */
    static boolean lacks(Piece piece, GuidedWay book) {
        var index = book.pieces().indexOf(piece);
        return book.changedBy(index).stream().noneMatch(member -> book.versionAt(member, index).code().statements().stream()
            .filter(each -> book.versionAt(member, index - 1).code().sharedWith(each) == 0)
            .anyMatch(added -> HASHES.contains(hash(member, added.shape()))));
    }

    static String hash(String member, List<String> words) {
        return Integer.toUnsignedString((member + words).hashCode(), Character.MAX_RADIX);
    }

    private static Set<String> read() {
        try (var in = EarlierRelease.class.getResourceAsStream("earlier-release.txt")) {
            return Set.of(EditorText.decoded(in.readAllBytes()).replaceAll("#.*", "").strip().split("\\s+"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
