package brokerfromscratch.lab.check;

import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.tools.Diagnostic;

/**
 * Recognises the compiler errors that come from using a Java newer than 17. A newer JDK can be asked what it has. JDK 17 cannot,
 * so the common cases are listed.
 */
final class NewerJava {
    private static final String VERSION = "the labs use Java 17";
    private static final Pattern ERROR = Pattern.compile(".*\\.(feature\\.not\\.supported|preview\\.feature|underscore).*");
    /** A record pattern, a pattern with a guard, or the import of a module. JDK 17 only reports that something is missing. */
    private static final Pattern SYNTAX = Pattern.compile("(instanceof|case) +[A-Z][\\w.]*\\(|case .* when |import module ");
    private static final Pattern METHOD = Pattern.compile("java\\.lang\\.Math#(clamp|ceilDiv|ceilMod|divideExact)"
        + "|java\\.util\\.\\w*(List|Deque|(Tree|Sorted|Navigable|LinkedHash)(Set|Map))#"
        + "((get|add|remove|put)(First|Last)|reversed|(first|last|pollFirst|pollLast)Entry|sequenced(KeySet|Values|EntrySet))");
    private static final Pattern CLASS = Pattern.compile("Sequenced(Collection|Set|Map)|Gatherers?|ScopedValue|IO");
    private static final Pattern TYPE_OF_JDK = Pattern.compile("(?:class|interface|type) (java\\.[\\w.]+)");

    private NewerJava() {}

    /**
     * Returns the explanation if the error has this cause, or may have it.
     *
     * @param symbol   what javac cannot find, such as {@code method getLast()}; null for another error
     * @param location where it has looked, such as {@code class java.lang.Math}; may be null
     */
    static Optional<String> advice(Diagnostic<?> error, String symbol, String location, String source) {
        var line = source.lines().skip(Math.max(0, error.getLineNumber() - 1)).findFirst().orElse("");
        var code = String.valueOf(error.getCode());
        if (ERROR.matcher(code).matches() || code.startsWith("compiler.err.expected") && SYNTAX.matcher(line).find()) {
            return Optional.of("this syntax needs a newer Java, and " + VERSION + ", whichever JDK you have");
        }
        return Optional.ofNullable(symbol).map(any -> symbol.split("[\\s(]+")[1])
            .filter(name -> symbol.startsWith("method") || CLASS.matcher(name).matches())
            .flatMap(name -> unknownName(name, String.valueOf(location)));
    }

    private static Optional<String> unknownName(String name, String location) {
        var type = TYPE_OF_JDK.matcher(location).results().map(found -> found.group(1)).findFirst();
        if (CLASS.matcher(name).matches() || type.filter(each -> isNewer(each, name)).isPresent()) {
            return Optional.of("%s needs a newer Java, and %s, whichever JDK you have".formatted(name, VERSION));
        }
        return type.map(each -> "%s has no %s. It's either misspelled or too new: %s".formatted(each, name, VERSION));
    }

    private static boolean isNewer(String type, String method) {
        try {
            return METHOD.matcher(type + "#" + method).matches()
                || Stream.of(Class.forName(type, false, null).getMethods()).anyMatch(each -> each.getName().equals(method));
        } catch (ClassNotFoundException nested) {
            return false;
        }
    }
}
