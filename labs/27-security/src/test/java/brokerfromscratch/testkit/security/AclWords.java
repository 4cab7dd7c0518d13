package brokerfromscratch.testkit.security;

import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import minibroker.security.Acl;
import minibroker.security.Action;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourceType;

/**
 * Makes ACLs and actions from one line each.
 *
 * <pre>
 *   ALLOW monitor READ topic readings
 *   DENY * WRITE topics billing- from 10.0.0.0/8       the plural stands for a prefix
 *   monitor READ group monitors from 10.1.2.3          an action; without "from", it comes from this address
 * </pre>
 */
public final class AclWords {
    private static final String WHO_AND_WHAT = "(?<user>\\S+) +(?<operation>[A-Z_]+) +"
        + "(?<type>topic|group|cluster|transactional_id)(?<plural>s?) +(?<name>\\S+)( +from +(?<host>\\S+))?";
    private static final Pattern ACTION = Pattern.compile(WHO_AND_WHAT);
    private static final Pattern ACL = Pattern.compile("(?<permission>ALLOW|DENY) +" + WHO_AND_WHAT);

    private AclWords() {}

    public static List<Acl> acls(String... lines) {
        return Stream.of(lines).map(AclWords::acl).toList();
    }

    public static Acl acl(String line) {
        var words = match(ACL, line, "ALLOW monitor READ topic readings");
        return new Acl(type(words), words.group("plural").isEmpty() ? PatternType.LITERAL : PatternType.PREFIXED,
            words.group("name"), "User:" + words.group("user"), host(words, Acl.ANY),
            AclOperation.valueOf(words.group("operation")), AclPermissionType.valueOf(words.group("permission")));
    }

    public static Action action(String line) {
        var words = match(ACTION, line, "monitor READ topic readings");
        return new Action("User:" + words.group("user"), host(words, "10.1.2.3"), AclOperation.valueOf(words.group("operation")),
            type(words), words.group("name"));
    }

    private static Matcher match(Pattern form, String line, String example) {
        var words = form.matcher(line.strip());
        if (!words.matches()) {
            throw new IllegalArgumentException("\"%s\" does not have the form \"%s\"".formatted(line, example));
        }
        return words;
    }

    private static ResourceType type(Matcher words) {
        return ResourceType.valueOf(words.group("type").toUpperCase(Locale.ROOT));
    }

    /** As in a broker, the result is never the same object as a constant, so code that compares it with == fails. */
    private static String host(Matcher words, String otherwise) {
        return words.group("host") == null ? new String(otherwise) : words.group("host");
    }
}
