package brokerfromscratch.book;

/** Corrects the converters' HTML for screen readers. What depends on the window's width is in {@code theme/reading.js}. */
final class Accessibility {
    private Accessibility() {}

    /**
     * Names the link beside each heading, and makes a table's empty corner an ordinary cell, because it heads nothing.
     * In a checklist, the character that looks like a box becomes a real one, with its line as the label.
     */
    static String corrected(String html) {
        return html.replaceAll("(<a class=\"anchor\"[^>]*)>", "$1 aria-label=\"Link to this section\">")
            .replaceAll("<th\\b([^>]*)>\\s*</th>", "<td$1></td>")
            .replaceAll("(?s)<p>&#10063; (.*?)</p>", "<p><label><input type=\"checkbox\">$1</label></p>");
    }
}
