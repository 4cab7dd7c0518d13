package minibroker.testing;

import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Replaces the addresses that a framework reads with those of the test's cluster. {@link ProductionGuard} checks the remaining
 * ones. The patterns match the result of {@link #plain}.
 *
 * @param servers the addresses of the test's cluster, with commas
 * @param valueOf returns a property's value, or null
 */
record Addresses(String servers, UnaryOperator<String> valueOf) {
    static final Pattern OF_SPRING =
        Pattern.compile("spring(kafka|cloudstream).*(bootstrapservers|kafka(streams)?binderbrokers)");
    static final Pattern OF_QUARKUS =
        Pattern.compile("(kafka|((quarkus)?kafkastreams|(mp|quarkus)messaging).*)bootstrapservers");
    /** The property in which Quarkus gets the cluster's addresses. No application sets it, so nothing outranks it. */
    static final String OF_CLUSTER = "minibroker.cluster";
    /** This property has a value only if {@code QuarkusAddresses} is installed. */
    static final String IS_INTERCEPTED = "minibroker.intercepted";
    static final String KEEP = "minibroker.keep";

    private static final Pattern INDEX = Pattern.compile("[\\[._](\\d{1,4})[]_]?$");

    /** Returns only a name's letters, in lower case, so that {@code my.brokerList[0]} equals {@code MY_BROKER_LIST}. */
    static String plain(String name) {
        return canonical(name).replaceAll("\\d", "");
    }

    /** The same with its digits, so that only the spellings of one property are equal. */
    static String canonical(String name) {
        return name.toLowerCase(Locale.ROOT).replaceAll("[^a-z\\d]", "");
    }

    /** Returns the list's name if this property is an element of one. */
    static String withoutIndex(String name) {
        return name.replaceFirst("\\[\\d+]$", "");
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

    boolean isOfCluster(Address address) {
        return entries(servers).contains((address.isLoopback() ? "127.0.0.1" : address.host()) + ":" + address.port());
    }

    /** Returns true if {@value #KEEP} lists this property, or one above it, in any spelling. */
    boolean isKept(String name) {
        var kept = kept();
        return IntStream.rangeClosed(1, name.length()).filter(end -> end == name.length() || "._[".indexOf(name.charAt(end)) >= 0)
            .anyMatch(end -> kept.contains(canonical(name.substring(0, end))));
    }

    /** A list in YAML arrives as one property for each element. */
    private List<String> kept() {
        var elements = Stream.iterate(0, index -> index + 1).map(index -> valueOf.apply(KEEP + "[" + index + "]"))
            .takeWhile(Objects::nonNull);
        return Stream.concat(Stream.ofNullable(valueOf.apply(KEEP)), elements).flatMap(list -> entries(list).stream())
            .map(Addresses::canonical).filter(name -> !name.isEmpty()).toList();
    }

    private static List<String> entries(String list) {
        return Stream.of(list.split(",")).map(String::strip).toList();
    }
}
