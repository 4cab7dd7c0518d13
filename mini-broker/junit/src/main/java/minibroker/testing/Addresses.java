package minibroker.testing;

import java.lang.System.Logger.Level;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds the addresses among an application's properties. Those of a framework that we know are replaced. Any other one only
 * causes a warning, because the test may use it on purpose. The patterns match the result of {@link #plain}.
 *
 * @param servers the addresses of the test's cluster, with commas
 * @param valueOf returns a property's value, or null
 */
record Addresses(String servers, UnaryOperator<String> valueOf) {
    static final Pattern OF_SPRING =
        Pattern.compile("spring(kafka|cloudstream).*(bootstrapservers|kafka(streams)?binderbrokers)");
    static final Pattern OF_QUARKUS = Pattern.compile("(kafka|((quarkus)?kafkastreams|mpmessaging).*)bootstrapservers");
    /** The property in which Quarkus gets the cluster's addresses. No application sets it, so nothing outranks it. */
    static final String OF_CLUSTER = "minibroker.cluster";

    private static final String KEEP = "minibroker.keep";
    private static final Pattern SUSPECT = Pattern.compile(".*(kafka|bootstrap|brokers?|brokerlist|schemaregistry"
        + "|(kafka|bootstrap|broker|registry).*(address(es)?|(server|controller|host|hostname|node|url|uri|endpoint)s?))");
    private static final Pattern HARMLESS = Pattern.compile("\\d*|true|false|mock://.*|\\$\\{kafka.bootstrap.servers}");
    private static final Pattern INDEX = Pattern.compile("[\\[._](\\d{1,4})[]_]?$");
    private static final System.Logger LOG = System.getLogger("minibroker.testing");

    /** Returns only a name's letters, in lower case, so that {@code my.brokerList[0]} equals {@code MY_BROKER_LIST}. */
    static String plain(String name) {
        return name.toLowerCase(Locale.ROOT).replaceAll("[^a-z]", "");
    }

    /** Returns the cluster's address for each of these names that the framework reads, unless it is kept. */
    Map<String, String> replacements(Collection<String> names, Pattern ofFramework) {
        var replacements = new TreeMap<String, String>();
        names.stream().filter(name -> ofFramework.matcher(plain(name)).matches() && !isKept(name))
            .forEach(name -> replacements.put(name, addressFor(name)));
        return replacements;
    }

    /** An element of a list can hold only one address. */
    String addressFor(String name) {
        var index = INDEX.matcher(name);
        return index.find() ? entries(servers).get(Integer.parseInt(index.group(1)) % entries(servers).size()) : servers;
    }

    /** Logs the properties that seem to lead out of the test, but not their values, because a URL can contain a password. */
    void warnOfOthers(Collection<String> names) {
        names.stream().filter(name -> SUSPECT.matcher(plain(name)).matches() && !plain(name).matches("logging.*|quarkuslog.*"))
            .filter(name -> !isKept(name) && leadsElsewhere(valueOf.apply(name))).distinct().sorted()
            .forEach(name -> LOG.log(Level.WARNING, name + " looks like the address of a broker or a registry, and was not "
                + "replaced, so this test may reach production. Set it for the test, or list it in the property " + KEEP + "."));
    }

    boolean leadsElsewhere(String value) {
        return value != null && !HARMLESS.matcher(value).matches() && !entries(servers).containsAll(entries(value));
    }

    /** Returns true if {@value #KEEP} lists this property, or one above it. */
    boolean isKept(String name) {
        var kept = valueOf.apply(KEEP);
        return kept != null && entries(kept).stream().anyMatch(each -> name.matches(Pattern.quote(each) + "([.\\[].*)?"));
    }

    private static List<String> entries(String list) {
        return Stream.of(list.split(",")).map(String::strip).toList();
    }
}
