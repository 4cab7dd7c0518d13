package brokerfromscratch.lab.slips;

import brokerfromscratch.lab.EditorText;
import java.io.IOException;
import java.io.UncheckedIOException;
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
        return (difference.yours().isEmpty() || HASHES.contains(hash(member, difference.yours())))
            && !HASHES.contains(hash(member, difference.ours()));
    }

    static String hash(String member, Code statement) {
        return Integer.toUnsignedString((member + statement.shape()).hashCode(), Character.MAX_RADIX);
    }

    private static Set<String> read() {
        try (var in = EarlierRelease.class.getResourceAsStream("earlier-release.txt")) {
            return Set.of(EditorText.decoded(in.readAllBytes()).replaceAll("#.*", "").strip().split("\\s+"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
