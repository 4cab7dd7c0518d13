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
 * @param renamings see {@link Difference#renamings}
 */
record Finding(Piece piece, String place, String remark, Token yours, Token ours, int size, List<List<String>> renamings) {
    /** With its label, a line fits 80 columns. */
    private static final int WIDTH = 66;
    private static final String CUT = "...";

    /** Creates the finding of a small slip. */
    Finding(Piece piece, String place, String remark, Token yours, Token ours) {
        this(piece, place, remark, yours, ours, 0, List.of());
    }

    /** @param isStruck true if the piece strikes out the reader's line */
    static Finding of(Difference difference, Piece piece, boolean isStruck) {
        var yours = difference.firstIn(difference.yours());
        var ours = difference.firstIn(difference.ours());
        var near = difference.near();
        if (yours == null) {
            return near == null ? new Finding(piece, piece.file(), "skipped? This is missing", null, ours)
                : new Finding(piece, near.place(), "skipped? Code is missing after this line", null, ours);
        } else if (difference.isMove()) {
            return ours.is("}") ? new Finding(piece, near.place(), "in the book, a } follows this line", near, null)
                : new Finding(piece, yours.place(), "in the book, this comes after your line " + near.lineNumber(), yours, null);
        }
        var remark = ours == null ? isStruck ? "the piece removes this line" : "the book doesn't have this here"
            : isStruck ? "skipped? The piece replaces this line" : "";
        return new Finding(piece, yours.place(), remark, yours, ours, difference.yours().distanceTo(difference.ours()),
            difference.renamings());
    }

    boolean isImport() {
        return (yours == null ? ours : yours).line().strip().startsWith("import ");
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
        if (lines.size() == 2 && !isImport()) {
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
        return shown.length() <= WIDTH || isImport() ? shown : shown.substring(0, WIDTH - CUT.length()) + CUT;
    }
}
