package minibroker.security;

import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import minibroker.metadata.MetadataImage;
import minibroker.metadata.MetadataRecord;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.pcollections.TreePSet;

import static org.assertj.core.api.Assertions.assertThat;

@DisplayName("The authorizer")
class AuthorizerTest {
    private static final Set<String> SUPER_USERS = Set.of("User:admin");

    /** A rule is {@code PERMISSION user OPERATION topic}; a name that ends in {@code -} is a prefix. */
    @ParameterizedTest(name = "{0}: {1}")
    @CsvSource(delimiter = '|', textBlock = """
            ALLOW alice READ ships                          | alice READ ships             | true
            ALLOW alice READ ships                          | bob READ ships               | false
            ALLOW alice READ ships                          | alice WRITE ships            | false
            ALLOW alice READ ships                          | alice READ ships-2           | false
            ALLOW alice READ ships-                         | alice READ ships-2           | true
            ALLOW alice READ ships-                         | alice READ ships-            | true
            ALLOW alice READ ships-                         | alice READ ships             | false
            ALLOW alice READ a-, ALLOW bob READ a-b-        | alice READ a-b-c             | true
            ALLOW alice READ *                              | alice READ ships             | true
            ALLOW * READ ships                              | bob READ ships               | true
            ALLOW alice ALL ships                           | alice DELETE ships           | true
            ALLOW alice WRITE ships                         | alice DESCRIBE ships         | true
            ALLOW alice DESCRIBE ships                      | alice READ ships             | false
            ALLOW alice ALTER_CONFIGS ships                 | alice DESCRIBE_CONFIGS ships | true
            ALLOW alice ALTER_CONFIGS ships                 | alice DESCRIBE ships         | false
            ALLOW alice READ ships, DENY * ALL *            | alice READ ships             | false
            DENY alice READ ships, ALLOW alice ALL *        | alice DESCRIBE ships         | true
            DENY alice DESCRIBE ships, ALLOW alice READ *   | alice DESCRIBE ships         | false
            DENY * ALL *                                    | admin READ ships             | true
            """)
    @DisplayName("lets a denial win, and otherwise needs a rule that allows")
    void decides(String rules, String action, boolean expected) {
        assertThat(new Authorizer(acls(rules), SUPER_USERS, false).allows(action(action))).isEqualTo(expected);
    }

    @Test
    @DisplayName("can leave a resource open to everybody, but only until any user has an ACL for it")
    void openWithoutAcl() {
        var authorizer = new Authorizer(acls("ALLOW alice READ ships-"), SUPER_USERS, true);

        assertThat(authorizer.allows(action("bob WRITE ports"))).isTrue();
        assertThat(authorizer.allows(action("bob WRITE ships-2"))).isFalse();
        assertThat(authorizer.allows(new Action("User:bob", "::1", AclOperation.READ, ResourceType.GROUP, "ships-2"))).isTrue();
    }

    @ParameterizedTest
    @CsvSource({"10.1.2.3, true", "10.1.2.4, false", "10.0.0.0/8, true", "10.2.0.0/16, false", "fd00::/8, false"})
    @DisplayName("compares the client's address with a host or a range")
    void hosts(String host, boolean expected) {
        var acl = new Acl(ResourceType.TOPIC, PatternType.LITERAL, "a", "User:bob", host, AclOperation.READ,
                AclPermissionType.ALLOW);

        assertThat(new Authorizer(List.of(acl), SUPER_USERS, false).allows(action("bob READ a"))).isEqualTo(expected);
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            ALLOW alice WRITE a-                        | true
            ALLOW alice WRITE a-, DENY alice WRITE a-b  | true
            ALLOW alice WRITE a-b, DENY alice WRITE a-  | false
            ALLOW alice READ a, ALLOW bob WRITE a       | false
            """)
    @DisplayName("knows whether a user may write to any topic, also to one that does not exist yet")
    void anyTopic(String rules, boolean expected) {
        var image = MetadataImage.of(acls(rules).stream().<MetadataRecord>map(acl -> new Acls.AclRecord(acl, false)).toList());
        var permissions = new Permissions(SUPER_USERS, false);
        permissions.begin(() -> image);

        assertThat(permissions.allowsAny(action("alice WRITE *"))).isEqualTo(expected);
    }

    @Test
    @DisplayName("allows only super users until the broker knows the current ACLs")
    void beforeTheMetadata() {
        var permissions = new Permissions(SUPER_USERS, true);
        assertThat(permissions.allows(action("admin READ a"))).isTrue();
        assertThat(permissions.allows(action("bob READ a"))).isFalse();

        permissions.begin(() -> MetadataImage.EMPTY);

        assertThat(permissions.allows(action("bob READ a"))).isTrue();
    }

    @Test
    @DisplayName("forgets its decisions when an ACL changes")
    void changedAcl() {
        var acl = acls("ALLOW bob READ a").get(0);
        var image = new AtomicReference<>(MetadataImage.EMPTY.with(new Acls.AclRecord(acl, false)));
        var permissions = new Permissions(SUPER_USERS, false);
        permissions.begin(image::get);
        assertThat(permissions.allows(action("bob READ a"))).isTrue();

        image.set(image.get().with(new Acls.AclRecord(acl, true)));

        assertThat(permissions.allows(action("bob READ a"))).isFalse();
    }

    @Test
    @DisplayName("finds the ACLs of one resource, for one user or for all")
    void ofOneResource() {
        var all = acls("ALLOW bob READ a, ALLOW alice READ b, DENY bob ALL b, ALLOW bob READ b, ALLOW eve READ b, DENY * ALL c");
        var stored = new Acls(TreePSet.from(all));

        assertThat(stored.about(ResourceType.TOPIC, PatternType.LITERAL, "b", null)).isEqualTo(all.subList(1, 5));
        assertThat(stored.about(ResourceType.TOPIC, PatternType.LITERAL, "b", "User:bob")).isEqualTo(all.subList(2, 4));
        assertThat(stored.about(ResourceType.TOPIC, PatternType.PREFIXED, "b", null)).isEmpty();
    }

    private static List<Acl> acls(String rules) {
        return Stream.of(rules.split(", ")).map(rule -> rule.split(" ")).map(words -> new Acl(ResourceType.TOPIC,
                words[3].endsWith("-") ? PatternType.PREFIXED : PatternType.LITERAL, words[3], "User:" + words[1], Acl.ANY,
                AclOperation.valueOf(words[2]), AclPermissionType.valueOf(words[0]))).toList();
    }

    private static Action action(String text) {
        var words = text.split(" ");
        return new Action("User:" + words[0], "10.1.2.3", AclOperation.valueOf(words[1]), ResourceType.TOPIC, words[2]);
    }
}
