package brokerfromscratch.testkit;

import java.util.Collection;
import java.util.Comparator;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import minibroker.BrokerConfig;

/** Finds mistyped broker settings. A broker only warns about them, so a test would pass with the default value. */
public final class SettingNames {
    /** A plug-in's setting is unlikely to be this close to one of Kafka's. */
    private static final int MOST_EDITS_OF_TYPO = 2;
    /** A setting for one listener, or for one of its SASL mechanisms, has this before its name. */
    private static final String LISTENER = "^listener\\.name\\.[^.]+\\.((plain|scram-sha-\\d+|oauthbearer|gssapi)\\.)?";
    /** Kafka passes these on to its own providers, reporters and remote storage, so its list of settings lacks them. */
    private static final String PASSED_ON = "(config\\.providers|metrics\\.context|rsm\\.config|rlmm\\.config)\\..+"
        + "|metrics\\.jmx\\.(in|ex)clude|remote\\.log\\.metadata\\.(topic|common\\.client|consumer|producer)\\..+";

    private SettingNames() {}

    /**
     * Throws if neither mini-broker nor Apache Kafka has one of these settings.
     *
     * @param mayHavePlugIns if true, only a name that is nearly a known one is refused
     */
    public static void requireKnown(Collection<String> names, boolean mayHavePlugIns) {
        var known = BrokerConfig.knownNames();
        var mistakes = names.stream().map(name -> name.replaceFirst(LISTENER, ""))
            .filter(name -> !known.contains(name) && !name.matches(PASSED_ON))
            .filter(name -> !mayHavePlugIns || distance(name, nearest(name, known)) <= MOST_EDITS_OF_TYPO).sorted()
            .map(name -> "neither mini-broker nor Apache Kafka has the setting %s; the nearest name is %s"
                .formatted(name, nearest(name, known))).toList();
        if (!mistakes.isEmpty()) {
            throw new IllegalArgumentException(String.join("\n", mistakes));
        }
    }

    private static String nearest(String name, Set<String> known) {
        return known.stream().min(Comparator.comparingInt(each -> distance(name, each))).orElseThrow();
    }

    /** The words may be in another order, as in a topic's max.message.bytes and a broker's message.max.bytes. */
    private static int distance(String one, String other) {
        return Math.min(edits(one, other), edits(withSortedWords(one), withSortedWords(other)));
    }

    private static String withSortedWords(String name) {
        return Stream.of(name.toLowerCase(Locale.ROOT).split("[._-]")).sorted().collect(Collectors.joining("."));
    }

    /** Returns the Levenshtein distance: how many letters must be added, removed or replaced. */
    private static int edits(String one, String other) {
        var previous = IntStream.rangeClosed(0, other.length()).toArray();
        for (int i = 1; i <= one.length(); i++) {
            var current = new int[previous.length];
            current[0] = i;
            for (int j = 1; j <= other.length(); j++) {
                var replaced = previous[j - 1] + (one.charAt(i - 1) == other.charAt(j - 1) ? 0 : 1);
                current[j] = Math.min(replaced, Math.min(previous[j], current[j - 1]) + 1);
            }
            previous = current;
        }
        return previous[other.length()];
    }
}
