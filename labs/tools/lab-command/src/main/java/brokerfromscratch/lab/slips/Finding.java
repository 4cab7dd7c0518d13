package brokerfromscratch.lab.slips;

import brokerfromscratch.lab.pieces.Piece;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * One place to show to the reader.
 *
 * @param yours     the first token that differs; null if the reader has no such line
 * @param ours      the same on our side
 * @param size      how many tokens differ. Slips are small, and deliberate changes are usually larger
 * @param isRevised true if we have changed this place since the earlier release, and the reader's code agrees with that one
 */
record Finding(Kind kind, Piece piece, String place, String remark, Token yours, Token ours, int size, boolean isRevised) {
    /** An {@code ADDITION} is a line that we never had, or one that uses a member of the reader's own. */
    enum Kind { CHANGE, ADDITION, SKIPPED, IMPORT }

    /** With its label, a line fits 80 columns. */
    private static final int WIDTH = 66;
    private static final String CUT = "...";

    /** Creates the finding of a small slip. */
    Finding(Kind kind, Piece piece, String place, String remark, Token yours, Token ours) {
        this(kind, piece, place, remark, yours, ours, 0, false);
    }

    /** Returns the reader's line above ours, with a caret where they begin to differ. */
    List<String> listing() {
        var lines = new ArrayList<String>();
        if (yours != null) {
            lines.add("    yours  " + excerpt(yours));
        }
        if (ours != null) {
            lines.add("    ours   " + excerpt(ours));
        }
        if (lines.size() == 2 && kind != Kind.SKIPPED && kind != Kind.IMPORT) {
            lines.add("           " + " ".repeat(Math.max(0, ours.column() - firstColumn(ours))) + "^");
        }
        return lines;
    }

    private static int indentOf(Token token) {
        return token.line().length() - token.line().stripLeading().length();
    }

    /** Cuts both lines equally far before the difference, so that they stay aligned. */
    private int firstColumn(Token token) {
        var isFarRight = Stream.of(yours, ours).anyMatch(
            each -> each != null && each.line().strip().length() > WIDTH && each.column() - indentOf(each) > WIDTH * 2 / 3);
        return Math.max(indentOf(token), isFarRight ? token.column() - WIDTH / 2 : 0);
    }

    private String excerpt(Token token) {
        var rest = token.line().substring(firstColumn(token)).stripTrailing().replaceAll("\\p{Cc}", " ");
        var shown = firstColumn(token) > indentOf(token) ? CUT + rest.substring(CUT.length()) : rest;
        return shown.length() <= WIDTH || shown.startsWith("import ") ? shown : shown.substring(0, WIDTH - CUT.length()) + CUT;
    }
}
