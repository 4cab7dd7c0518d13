package brokerfromscratch.lab.explore;

import brokerfromscratch.lab.Repository;
import java.io.IOException;
import java.nio.file.Files;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The names in the generated tables of SETTINGS.md. This command has no layer on its class path, so it cannot ask the code.
 *
 * @param brokerNames the broker's name for the first name of each row, or "none" if only a topic or a group has the setting
 */
record SettingsPage(Map<String, String> brokerNames) {
    static final String FILE = "mini-broker/SETTINGS.md";
    private static final String NONE = "none";

    static SettingsPage of(Repository repository) throws IOException {
        var names = new LinkedHashMap<String, String>();
        var column = -1;
        for (var line : Files.readAllLines(repository.root().resolve(FILE))) {
            var cells = List.of(line.replace("`", "").split(" ?\\| ?"));
            if (column < 0 || line.isEmpty()) {
                column = cells.indexOf("Broker setting");
            } else if (line.startsWith("| `")) {
                names.put(cells.get(1), cells.get(column));
            }
        }
        return new SettingsPage(names);
    }

    /** Returns true for a broker's setting, also with the prefix of a listener. */
    boolean isOfBrokers(String name) {
        return brokerNames.values().stream().filter(known -> !known.equals(NONE))
            .anyMatch(known -> name.equals(known) || name.startsWith("listener.name.") && name.endsWith("." + known));
    }

    /** Returns what to do with a setting of topics or groups; empty for an unknown name. */
    Optional<String> adviceFor(String name) {
        return Optional.ofNullable(brokerNames.get(name)).map(ofBroker -> name + " is a per-topic or per-group setting. "
            + (ofBroker.equals(NONE) ? "Set it with ./lab kafka configs" : "For all of them, use " + ofBroker));
    }
}
