package brokerfromscratch.book;

import java.io.StringReader;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.NodeTuple;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;
import org.yaml.snakeyaml.nodes.Tag;

/**
 * A value in a hand-written YAML file, with its line. Many slips are valid YAML with another meaning, so they get a warning.
 * A field that is missing or has the wrong type throws an {@link IllegalArgumentException}.
 *
 * @param source   the text of the whole file
 * @param warnings shared by all values of that file
 */
record YamlValue(Node node, String source, List<String> warnings) {
    static YamlValue parse(String source, List<String> warnings) {
        var options = new LoaderOptions();
        options.setMergeOnCompose(true);
        var root = new Yaml(options).compose(new StringReader(source));
        if (root == null) {
            throw new IllegalArgumentException("the file is empty");
        }
        return new YamlValue(root, source, warnings);
    }

    /** Warns of each other key, and of each key that occurs twice. */
    void expectKeys(String... known) {
        var lines = new HashMap<String, Integer>();
        for (var field : fields()) {
            var key = at(field.getKeyNode());
            var name = key.text();
            var earlier = lines.put(name, key.line());
            if (!List.of(known).contains(name)) {
                key.warn("`" + name + ":` is ignored, because only `" + String.join(":`, `", known) + ":` can stand here. "
                    + "Check its spelling, its indentation and its dash");
            } else if (earlier != null) {
                key.warn("`" + name + ":` replaces the one in line " + earlier + ". A new entry of a list needs a dash");
            }
        }
    }

    /** Returns a key's last value. */
    Optional<YamlValue> find(String key) {
        return fields().stream().filter(field -> field.getKeyNode() instanceof ScalarNode name && name.getValue().equals(key))
            .map(field -> at(field.getValueNode())).reduce((earlier, later) -> later);
    }

    YamlValue get(String key) {
        return find(key).orElseThrow(() -> error("`" + key + ":` is missing"));
    }

    int number(String key) {
        var value = get(key);
        if (!value.node.getTag().equals(Tag.INT) || !(new Yaml().load(value.text()) instanceof Integer number)) {
            throw value.error("`" + key + ":` must be a whole number");
        }
        if (number <= 0) {
            value.warn("`" + key + ":` should be more than 0");
        }
        return number;
    }

    List<YamlValue> list(String key) {
        var value = get(key);
        if (value.node instanceof SequenceNode list) {
            return list.getValue().stream().map(this::at).toList();
        }
        throw value.error("`" + key + ":` must be a list");
    }

    /** Returns the words that were typed, even if YAML takes them for a number, a list, or a key with a value. */
    String text() {
        if (node instanceof ScalarNode scalar) {
            var after = source.substring(source.offsetByCodePoints(0, node.getEndMark().getIndex()));
            if (scalar.isPlain() && after.matches("(?s)\\h+#\\S.*")) {
                warn("`#` begins a comment, so the rest of this line is ignored. Put the text in quotes");
            } else if (scalar.isPlain() && scalar.getValue().isEmpty()) {
                warn("a text is missing here");
            }
            return scalar.getValue();
        }
        warn("a colon, a dash or a bracket has a meaning in YAML, so put this text in quotes");
        var texts = node instanceof SequenceNode list ? list.getValue().stream().map(item -> at(item).text())
            : fields().stream().map(field -> at(field.getKeyNode()).text() + ": " + at(field.getValueNode()).text());
        return texts.collect(Collectors.joining(", "));
    }

    void warn(String message) {
        warnings.add("line " + line() + ": " + message);
    }

    IllegalArgumentException error(String message) {
        return new IllegalArgumentException("line " + line() + ": " + message);
    }

    private int line() {
        return node.getStartMark().getLine() + 1;
    }

    private List<NodeTuple> fields() {
        return node instanceof MappingNode map ? map.getValue() : List.of();
    }

    private YamlValue at(Node other) {
        return new YamlValue(other, source, warnings);
    }
}
