package kubernetes;

import java.util.ArrayList;
import java.util.List;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.NodeTuple;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;
import org.yaml.snakeyaml.nodes.Tag;

/**
 * A value in a YAML file, which knows its line.
 *
 * @param line of its key or, in a list, of its first line; from 1
 * @param node null if the value is missing
 */
record Value(int line, Node node) {
    static final Value MISSING = new Value(0, null);

    boolean isMissing() {
        return node == null || "".equals(text());
    }

    /** Follows the keys from one object to the next. */
    Value get(String... keys) {
        var found = this;
        for (var key : keys) {
            found = found.entries().stream().filter(entry -> entry.key().equals(key)).map(Entry::value).findFirst()
                .orElse(MISSING);
        }
        return found;
    }

    record Entry(String key, Value value) {}

    /** The fields of an object, in their order, and then those that {@code <<} merges into it; none if it is something else. */
    List<Entry> entries() {
        var written = node instanceof MappingNode map ? map.getValue().stream().map(Value::entry).toList() : List.<Entry>of();
        var all = new ArrayList<>(written.stream().filter(entry -> !entry.key().equals("<<")).toList());
        written.stream().filter(entry -> entry.key().equals("<<")).flatMap(entry -> entry.value().entries().stream())
            .filter(merged -> written.stream().noneMatch(own -> own.key().equals(merged.key()))).forEach(all::add);
        return all;
    }

    private static Entry entry(NodeTuple field) {
        var value = new Value(line(field.getKeyNode()), field.getValueNode());
        if (field.getKeyNode() instanceof ScalarNode key) {
            return new Entry(key.getValue(), value);
        }
        throw FieldNames.wrong(value, "a field needs a name here. Is there one bracket too many?");
    }

    /** The elements of a list; none if it is something else. */
    List<Value> items() {
        return node instanceof SequenceNode list ? list.getValue().stream().map(item -> new Value(line(item), item)).toList()
            : List.of();
    }

    /** The element with this name. */
    Value named(String name) {
        return items().stream().filter(item -> name.equals(item.get("name").text())).findFirst().orElse(MISSING);
    }

    /** Text or a number as text; null for anything else. */
    String text() {
        return node instanceof ScalarNode scalar ? scalar.getValue() : null;
    }

    /** Text in quotes, or anything else as it is in the file. The API of Kubernetes rejects a number in place of a text. */
    String quoted() {
        return isText() ? '"' + text() + '"' : text();
    }

    /** False for a number without quotes. */
    boolean isText() {
        return node != null && node.getTag().equals(Tag.STR);
    }

    /** YAML 1.1, which kubectl reads, has several words for true. */
    boolean isTrue() {
        return node != null && node.getTag().equals(Tag.BOOL) && text().matches("(?i)true|yes|on");
    }

    int number(int otherwise) {
        return text() == null || !text().matches("\\d{1,9}") ? otherwise : Integer.parseInt(text());
    }

    /** Puts the file and the line before a message. */
    String withPlace(String message) {
        return "%s:%d: %s".formatted(Manifest.FILE, line, message);
    }

    static int line(Node node) {
        return node.getStartMark().getLine() + 1;
    }
}
