package brokerfromscratch.book;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.commonmark.ext.gfm.tables.TableBlock;
import org.commonmark.ext.gfm.tables.TableBody;
import org.commonmark.ext.gfm.tables.TableCell;
import org.commonmark.ext.gfm.tables.TableRow;
import org.commonmark.node.Code;
import org.commonmark.node.Node;
import org.commonmark.node.Text;
import org.commonmark.renderer.html.AttributeProvider;

/**
 * Prepares the tables of one manual for the search and for phones. A row that explains a name, such as a setting or a metric,
 * gets an anchor. A table of sentences gets the class {@code prose}, so that a phone shows its cells below each other.
 */
final class ManualTables implements AttributeProvider {
    /** A longer cell makes a table one of sentences. */
    private static final int LONGEST_VALUE = 60;

    private final Map<String, Integer> rowsWithName = new HashMap<>();

    @Override
    public void setAttributes(Node node, String tagName, Map<String, String> attributes) {
        if (node instanceof TableBlock) {
            var isProse = children(node.getLastChild()).flatMap(ManualTables::children)
                .anyMatch(cell -> text(cell).length() > LONGEST_VALUE);
            attributes.put("class", isProse ? "tableblock manual prose" : "tableblock manual");
        } else if (node instanceof TableRow && node.getParent() instanceof TableBody && !names(node).isEmpty()) {
            attributes.put("id", anchor(names(node).get(0)));
            attributes.put("data-names", String.join(" ", names(node)));
        } else if (node instanceof TableCell cell && !cell.isHeader()) {
            attributes.put("data-column", heading(cell));
        }
    }

    /** The anchor of a heading has no dot, so only a name without one needs a prefix. */
    private String anchor(String name) {
        var number = rowsWithName.merge(name, 1, Integer::sum);
        return (name.contains(".") ? "" : "row-") + name + (number > 1 ? "-" + number : "");
    }

    /** Returns the names in the first cell. The second cell can have one more: a topic's setting as the broker calls it. */
    private static List<String> names(Node row) {
        var first = codeIn(row.getFirstChild()).filter(code -> code.matches("[\\w.-]+")).toList();
        var second = children(row).skip(1).limit(1).map(ManualTables::text).filter(text -> text.matches("[a-z]+(\\.[a-z]+)+"));
        return first.isEmpty() ? first : Stream.concat(first.stream(), second).distinct().toList();
    }

    /** Returns nothing for a sentence, which only mentions its names. */
    private static Stream<String> codeIn(Node cell) {
        return cell.getFirstChild() instanceof Code ? children(cell).filter(Code.class::isInstance).map(ManualTables::text)
            : Stream.empty();
    }

    private static String heading(TableCell cell) {
        var column = children(cell.getParent()).toList().indexOf(cell);
        var headings = cell.getParent().getParent().getPrevious().getFirstChild();
        return text(children(headings).toList().get(column));
    }

    private static String text(Node node) {
        if (node instanceof Code code) {
            return code.getLiteral();
        }
        return node instanceof Text text ? text.getLiteral()
            : children(node).map(ManualTables::text).collect(Collectors.joining());
    }

    private static Stream<Node> children(Node parent) {
        return Stream.iterate(parent.getFirstChild(), Objects::nonNull, Node::getNext);
    }
}
