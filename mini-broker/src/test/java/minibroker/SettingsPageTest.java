package minibroker;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import minibroker.runtime.Setting;
import minibroker.topics.Configuration;
import org.apache.kafka.common.config.ConfigDef;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/**
 * The mark of a table is "broker", "topic" or "group", and a pattern. A setting is in the first table whose pattern it has. A
 * third word, "fixed", marks settings that accept only their defaults, so their table doesn't say when they can change.
 */
@DisplayName("SETTINGS.md")
@TestMethodOrder(MethodOrderer.MethodName.class)            // with -Dpages.update, the first test writes the page
class SettingsPageTest {
    private static final Path PAGE = Path.of("SETTINGS.md");
    private static final Path KAFKAS_NAMES = Path.of("src/main/resources/minibroker/kafka-broker-settings.txt");
    private static final Pattern NAME_IN_SOURCE = Pattern.compile("(Setting\\.(?:<\\w+>)?of\\(\\s*)?\"([a-z0-9.]+)\"");
    private static final Pattern CODE_IN_TEXT = Pattern.compile("\\w+([.:=_@/;]+\\w+)+(,\\.{3})?|__\\w+|\\*");
    private static final List<Object> UNLIMITED = List.of(Integer.MAX_VALUE, Long.MAX_VALUE, Double.MAX_VALUE);
    private static final String AT_RUN_TIME = "Changes at run time";
    private static final Map<String, String> CAPTIONS = Map.of("no", "A change needs a restart.",
            "yes", "These can change at run time.", "only for a group", "Only a group's own value can change at run time.");
    private static final String TIMES = ".*\\.(ms|minutes)";
    private static final String SIZES = ".*\\.(bytes|size).*";
    private static final List<Unit> UNITS = List.of(new Unit(TIMES, 86_400_000, "d"), new Unit(TIMES, 3_600_000, "h"),
            new Unit(TIMES, 60_000, "min"), new Unit(SIZES, 1 << 30, "GiB"), new Unit(SIZES, 1 << 20, "MiB"));

    private record Unit(String names, long size, String symbol) {}

    private final Configuration configuration = SettingsCatalogue.configuration(1, Map.of());
    private final Map<String, Map<String, Setting<?>>> withoutRow = Map.of(
            "topic", byName(configuration.topicSettings().stream()),
            "group", byName(configuration.groupSettings().stream()),
            "broker", byName(Stream.concat(configuration.brokerSettings().stream(), CoordinationConfig.settings().stream())));

    @Test
    @DisplayName("has a row for each setting, with the default and the meaning that it has in the code")
    void agrees() throws IOException {
        Stream.concat(configuration.topicSettings().stream(), configuration.groupSettings().stream())
                .filter(setting -> setting.brokerName() != null)                    // the two names share a row
                .forEach(setting -> withoutRow.get("broker").remove(setting.brokerName()));

        GeneratedTables.check(PAGE, this::tableAt);

        assertThat(withoutRow.values().stream().flatMap(settings -> settings.keySet().stream()))
                .as("settings that fit no table; add them to the pattern in a mark of the page").isEmpty();
    }

    @Test
    @DisplayName("also names the settings that the sources read without the catalogue")
    void outsideOfCatalogue() throws IOException {
        var kafkas = Set.copyOf(Files.readAllLines(KAFKAS_NAMES));
        var names = new TreeSet<String>();
        for (var source : sourcesOfBroker()) {
            NAME_IN_SOURCE.matcher(Files.readString(source)).results()
                    .filter(found -> found.group(1) != null && !found.group(2).endsWith(".") || kafkas.contains(found.group(2)))
                    .forEach(found -> names.add(found.group(2)));
        }
        var page = Files.readString(PAGE);

        assertThat(names).contains("coordination", "retention.ms", "principal.builder.class")
                .filteredOn(name -> !page.contains("`" + name + "`")).isEmpty();
    }

    private static List<Path> sourcesOfBroker() throws IOException {
        var sources = new ArrayList<Path>();
        try (var layers = Files.list(Path.of("../solutions"))) {
            for (var folder : Stream.concat(layers, Stream.of(Path.of("."))).map(each -> each.resolve("src/main/java/minibroker"))
                    .filter(Files::isDirectory).toList()) {
                try (var files = Files.walk(folder)) {
                    files.filter(file -> file.toString().endsWith(".java")).forEach(sources::add);
                }
            }
        }
        return sources;
    }

    private List<List<String>> tableAt(String mark) {
        var words = mark.split(" ");
        var rows = table(words[0], Pattern.compile(words[1]));
        return mark.endsWith(" fixed") ? rows.subList(1, rows.size()) : rows;
    }

    private List<List<String>> table(String kind, Pattern names) {
        var rows = new ArrayList<List<String>>();
        var header = List.of("Broker setting", "Default", AT_RUN_TIME, "Meaning");
        rows.add(kind.equals("broker") ? header : after(kind.equals("topic") ? "Topic setting" : "Group setting", header));
        for (var setting : List.copyOf(withoutRow.get(kind).values())) {
            if (names.matcher(setting.name()).find()) {
                withoutRow.get(kind).remove(setting.name());
                rows.add(kind.equals("broker") ? brokersRow(setting) : sharedRow(kind, setting));
            }
        }
        return withoutUniformColumn(rows);
    }

    /** If all settings agree on whether they change at run time, a caption says that in place of the column. */
    private static List<List<String>> withoutUniformColumn(List<List<String>> rows) {
        var column = rows.getFirst().indexOf(AT_RUN_TIME);
        var answers = rows.stream().skip(1).map(row -> row.get(column)).distinct().toList();
        if (answers.size() != 1) {
            return rows;
        }
        var table = new ArrayList<List<String>>();
        table.add(List.of(CAPTIONS.get(answers.getFirst())));
        for (var row : rows) {
            var cells = new ArrayList<>(row);
            cells.remove(column);
            table.add(cells);
        }
        return table;
    }

    private List<String> brokersRow(Setting<?> setting) {
        return List.of(code(setting.name()), defaultOf(setting), configuration.isDynamic(setting.name()) ? "yes" : "no",
                meaningOf(setting));
    }

    /** The value of a topic or a group is metadata, so it can always change. */
    private List<String> sharedRow(String kind, Setting<?> setting) {
        var ofBroker = setting.brokerName();
        return List.of(code(setting.name()), ofBroker == null ? "none" : code(ofBroker), defaultOf(setting),
                ofBroker == null || configuration.isDynamic(ofBroker) ? "yes" : "only for a " + kind, meaningOf(setting));
    }

    private static String meaningOf(Setting<?> setting) {
        assertThat(setting.documentation()).as("the meaning of " + setting.name()).endsWith(".").contains(" ");
        var meaning = setting.documentation().replace("Only the default is accepted: t", "T");     // their heading says that
        return CODE_IN_TEXT.matcher(meaning).replaceAll("`$0`");
    }

    private static String defaultOf(Setting<?> setting) {
        var value = setting.defaultValue();
        if (value == null || UNLIMITED.contains(value)) {
            return value == null ? "not set" : "no limit";
        }
        var text = ConfigDef.convertToString(value, setting.type());
        if (value instanceof Number number) {
            return text + inLargerUnit(setting.name(), number.longValue());
        }
        return text.isEmpty() ? "empty" : code(text.length() > 40 ? text.replace(",", ", ") : text);
    }

    /** Returns for example " (5 min)", or "" if the number is easy to read as it is. */
    private static String inLargerUnit(String name, long value) {
        var amount = name.endsWith(".minutes") ? value * 60_000 : value;
        return UNITS.stream().filter(unit -> name.matches(unit.names()) && amount > 0 && amount % unit.size() == 0).findFirst()
                .map(unit -> " (%d %s)".formatted(amount / unit.size(), unit.symbol())).orElse("");
    }

    private static String code(String text) {
        return "`" + text + "`";
    }

    private static List<String> after(String first, List<String> others) {
        return Stream.concat(Stream.of(first), others.stream()).toList();
    }

    private static Map<String, Setting<?>> byName(Stream<Setting<?>> settings) {
        var byName = new TreeMap<String, Setting<?>>();
        settings.forEach(setting -> byName.put(setting.name(), setting));
        return byName;
    }
}
