package minibroker.testing;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A host or a URL in a property's value. A part that it lacks is empty. */
record Address(String scheme, String host, String port, String path) {
    private static final Pattern FORM =
        Pattern.compile("(?:([\\w+]+)://(?:[^/]*@)?)?([\\w.-]+|\\[[\\w:.%]+])(?::(\\d{1,5}))?([/?]\\S*)?");

    /** Returns the entries of a list that have the form of an address. Any single word has it. */
    static List<Address> allIn(String value) {
        return Stream.of(value.split("[,;]")).flatMap(entry -> parse(entry.strip()).stream()).toList();
    }

    private static Optional<Address> parse(String text) {
        var parts = FORM.matcher(text.replaceAll("^[\"']|[\"']$", ""));
        if (!parts.matches() || parts.group(1) == null && parts.group(4) != null) {         // a file, or an image's name
            return Optional.empty();
        }
        return Optional.of(new Address(orEmpty(parts.group(1)), parts.group(2), orEmpty(parts.group(3)),
            orEmpty(parts.group(4))));
    }

    private static String orEmpty(String part) {
        return part == null ? "" : part;
    }

    boolean isLoopback() {
        return host.equalsIgnoreCase("localhost") || host.equals("127.0.0.1");
    }

    boolean isHttp() {
        return scheme.matches("(?i)https?");
    }

    boolean isOnlyHost() {
        return scheme.isEmpty() && port.isEmpty();
    }
}
