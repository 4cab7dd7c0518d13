package brokerfromscratch.lab.classroom.showing;

import brokerfromscratch.lab.classroom.common.Points;
import brokerfromscratch.lab.classroom.common.TextFiles;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectWriter;
import com.fasterxml.jackson.dataformat.csv.CsvGenerator;
import com.fasterxml.jackson.dataformat.csv.CsvMapper;
import com.fasterxml.jackson.dataformat.csv.CsvSchema;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.owasp.encoder.Encode;

/** Writes tables in which other people's texts stay texts: they are no formulas in a spreadsheet, and no HTML in a page. */
final class TableEscapes {
    private static final int LONGEST = 2_000;
    private static final ObjectWriter LINE = new CsvMapper().writer(CsvSchema.emptySchema().withLineSeparator("\r\n"));

    private TableEscapes() {}

    /** Without the byte order mark, Excel does not read it as UTF-8. */
    static <T> String csv(Collection<T> rows, Map<String, Function<T, Object>> columns) {
        return "\ufeff" + line(columns.keySet().toArray(), CsvGenerator.Feature.STRICT_CHECK_FOR_QUOTING)
            + each(rows, row -> line(columns.values().stream().map(column -> column.apply(row))));
    }

    static String line(Stream<?> values) {
        return line(values.map(TableEscapes::field).toArray(), CsvGenerator.Feature.ALWAYS_QUOTE_STRINGS);
    }

    private static String line(Object[] fields, CsvGenerator.Feature quoting) {
        try {
            return LINE.with(quoting).writeValueAsString(new Object[][] {fields});      // in a bare row, it would skip a null
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("broken invariant: a table has only texts and numbers", e);
        }
    }

    /** An apostrophe keeps a spreadsheet from running a text as a formula. A dash alone is Moodle's empty cell. */
    private static Object field(Object value) {
        return value instanceof String text ? TextFiles.inOneLine(text, LONGEST).replaceFirst("^(?!-$)[=+@-]", "'$0") : value;
    }

    /** @param body HTML */
    static String page(String title, String body) throws IOException {
        try (var frame = TableEscapes.class.getResourceAsStream("page.html")) {
            var parts = new String(frame.readAllBytes(), StandardCharsets.UTF_8).split("\\{\\{\\w+}}");
            return parts[0] + html(title) + parts[1] + "<h1>" + html(title) + "</h1>\n" + body + parts[2];
        }
    }

    /** Escapes a text that stands between tags, not in an attribute. */
    static String html(String text) {
        return Encode.forHtmlContent(TextFiles.inOneLine(text, LONGEST));
    }

    /** Like {@link #html}, for a message that was written for a terminal. What it has between backticks is shown as code. */
    static String message(String text) {
        return html(text).replaceAll("`([^`]+)`", "<code>$1</code>");
    }

    static String cell(Points points) {
        return (points.percent() == 100 ? "<td class=\"green\">&check; " : "<td>") + points.inWords() + "</td>";
    }

    static <T> String each(Collection<T> items, Function<T, String> text) {
        return items.stream().map(text).collect(Collectors.joining());
    }
}
