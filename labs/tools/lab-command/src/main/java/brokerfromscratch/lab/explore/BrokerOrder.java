package brokerfromscratch.lab.explore;

import brokerfromscratch.lab.OperatingSystem;
import brokerfromscratch.lab.WrongUse;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * An order for one broker of {@code lab run --brokers 3}, such as {@code restart 2}.
 *
 * @param settings those of {@code --override}
 */
record BrokerOrder(Action action, int brokerId, Map<String, String> settings) {
    enum Action { STOP, START, RESTART, WIPE }

    private static final Pattern KNOWN = Pattern.compile("(stop|start|restart|wipe) ([123])");
    private static final String SEPARATOR = "\0";           // no argument of a command can contain it

    /** @throws WrongUse if there is no such order, or if it has no use for settings */
    static BrokerOrder of(String typed, Map<String, String> settings) {
        var words = KNOWN.matcher(typed);
        if (!words.matches()) {
            throw new WrongUse("'%s' is not a subcommand for broker 1, 2 or 3, such as 'restart 2'. %s run --help lists them"
                .formatted(typed, OperatingSystem.labCommand()));
        }
        var action = Action.valueOf(words.group(1).toUpperCase(Locale.ROOT));
        if (!settings.isEmpty() && (action == Action.STOP || action == Action.WIPE)) {
            throw new WrongUse("--override is for start and restart, not for " + words.group(1));
        }
        return new BrokerOrder(action, Integer.parseInt(words.group(2)), settings);
    }

    /** Reads the result of {@link #text}. */
    static BrokerOrder parse(String text) {
        var parts = List.of(text.split(SEPARATOR));
        var settings = new LinkedHashMap<String, String>();
        parts.stream().skip(1).map(setting -> setting.split("=", 2)).forEach(pair -> settings.put(pair[0], pair[1]));
        return of(parts.get(0), settings);
    }

    /** Returns the form in which the order is sent to the cluster's process. */
    String text() {
        return settings.entrySet().stream().map(setting -> SEPARATOR + setting.getKey() + "=" + setting.getValue())
            .collect(Collectors.joining("", action.name().toLowerCase(Locale.ROOT) + " " + brokerId, ""));
    }
}
