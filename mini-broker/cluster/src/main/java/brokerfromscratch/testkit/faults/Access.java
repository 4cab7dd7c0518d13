package brokerfromscratch.testkit.faults;

import static brokerfromscratch.brokers.admin.DirectRequests.await;
import static brokerfromscratch.brokers.admin.DirectRequests.withoutErrors;

import brokerfromscratch.brokers.ClusterPlan;
import brokerfromscratch.brokers.Security;
import brokerfromscratch.brokers.admin.DirectRequests;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.message.AlterUserScramCredentialsRequestData;
import org.apache.kafka.common.message.AlterUserScramCredentialsRequestData.ScramCredentialUpsertion;
import org.apache.kafka.common.security.scram.internals.ScramFormatter;
import org.apache.kafka.common.security.scram.internals.ScramMechanism;

/**
 * Who may use a {@link LinkedCluster}: its TLS, users and ACLs. TLS ends at the links, but the brokers themselves check logins
 * and ACLs. The cluster's lock guards the methods that take its {@link DirectRequests}.
 *
 * <pre>
 *   client ══ SASL_SSL ══▶ link ── SASL_PLAINTEXT ──▶ broker
 * </pre>
 */
final class Access {
    static final String ADMIN = "admin";
    private static final String NODE = "mini-broker";
    private static final List<String> PROTOCOLS = List.of("PLAINTEXT", "SSL", "SASL_PLAINTEXT", "SASL_SSL");
    private static final List<String> MECHANISMS = List.of("PLAIN", "SCRAM-SHA-256", "SCRAM-SHA-512");

    private final String protocol;
    private final Map<String, String> settings;
    private final List<String> mechanisms;
    private final Map<String, String> firstPasswords = new LinkedHashMap<>();
    private final Map<String, String> passwords = new ConcurrentHashMap<>();            // also that of the nodes
    private final List<Acl> firstAcls;
    private final List<Acl> denials = new ArrayList<>();
    private final Security security = new Security("SASL_PLAINTEXT");
    private final Optional<Tls> tls;

    /** The parameters are those of {@code WithCluster}. */
    Access(String protocol, List<String> users, List<String> acls, Map<String, String> settings) {
        if (!PROTOCOLS.contains(protocol)) {
            throw new IllegalArgumentException("security is one of " + PROTOCOLS + ", not \"" + protocol + "\"");
        }
        this.protocol = protocol;
        this.settings = new HashMap<>(settings);
        var chosen = this.settings.remove("sasl.enabled.mechanisms");
        this.mechanisms = chosen == null ? MECHANISMS : List.of(chosen.split("\\s*,\\s*"));
        if (!MECHANISMS.containsAll(mechanisms)) {
            throw new IllegalArgumentException("sasl.enabled.mechanisms can have " + MECHANISMS + ", not \"" + chosen + "\"");
        }
        users.forEach(this::addUser);
        firstPasswords.putIfAbsent(ADMIN, "admin-secret");
        passwords.putAll(firstPasswords);
        this.firstAcls = acls.stream().map(text -> parse(text, AclPermissionType.ALLOW)).toList();
        this.tls = protocol.endsWith("SSL") ? Optional.of(Tls.get()) : Optional.empty();
    }

    static Access open() {
        return new Access("PLAINTEXT", List.of(), List.of(), Map.of());
    }

    private void addUser(String text) {
        var parts = text.split("=", 2);
        var user = parts[0].strip();
        if (parts.length < 2 || !user.matches("[A-Za-z0-9][\\w.-]*") || user.equals(NODE)) {
            throw new IllegalArgumentException("a user has the form \"name=password\", with letters, digits and . - _ in a name "
                + "other than " + NODE + "; \"" + user + "\" does not");
        }
        requireLogins();
        if (firstPasswords.put(user, valid(parts[1])) != null) {
            throw new IllegalArgumentException("the user " + user + " is there twice");
        }
    }

    private static String valid(String password) {
        if (password.isEmpty() || password.chars().anyMatch(Character::isISOControl)) {
            throw new IllegalArgumentException("a password has at least one character, and no control characters");
        }
        return password;
    }

    private Acl parse(String text, AclPermissionType permission) {
        var acl = Acl.parse(text, permission);
        if (existing(acl.user()).equals(ADMIN) && permission == AclPermissionType.DENY) {
            throw new IllegalArgumentException("no ACL applies to admin; add another one to the users of @WithCluster");
        }
        return acl;
    }

    // ---- the start ----

    ClusterPlan applyTo(ClusterPlan plan) {
        if (hasLogins()) {
            passwords.put(NODE, UUID.randomUUID().toString());
            settings.computeIfPresent("super.users", (same, users) -> users + ";User:" + NODE + ";User:" + ADMIN);
            plan.secured(security.withPasswords(NODE, passwords).withMechanisms(mechanisms).withAcls(NODE, ADMIN));
        }
        return plan.with(settings);
    }

    /** Brokers learn changes in their order, so one that knows the ACLs also knows the users. */
    void begin(DirectRequests brokers) {
        if (hasLogins()) {
            firstPasswords.keySet().forEach(user -> storeForScram(brokers, user));
            var acls = firstAcls.isEmpty() ? firstPasswords.keySet().stream().flatMap(Acl::everythingFor).toList() : firstAcls;
            acls.forEach(acl -> acl.add(brokers));
        }
    }

    // ---- for clients ----

    boolean hasLogins() {
        return protocol.startsWith("SASL");
    }

    Optional<Tls> tls() {
        return tls;
    }

    /** Returns the login for {@link DirectRequests}. */
    String loginOfNodes() {
        return hasLogins() ? "\0" + NODE + "\0" + passwords.get(NODE) : null;
    }

    String firstUser() {
        return firstPasswords.keySet().iterator().next();
    }

    /** Returns this user if the cluster has one with this name. */
    String existing(String user) {
        requireLogins();
        if (!firstPasswords.containsKey(user)) {
            throw new IllegalArgumentException("there is no user \"" + user + "\", only " + firstPasswords.keySet());
        }
        return user;
    }

    private void requireLogins() {
        if (!hasLogins()) {
            throw new IllegalStateException("users and ACLs need @WithCluster(security = \"SASL_SSL\"), or \"SASL_PLAINTEXT\"");
        }
    }

    Map<String, String> settings(String user) {
        var all = new HashMap<>(hasLogins() ? security.login(mechanisms.get(0), user, passwords.get(user)) : Map.of());
        tls.ifPresent(present -> all.putAll(Security.trust(present.authority())));
        if (!all.isEmpty()) {
            all.put("security.protocol", protocol);
        }
        return all;
    }

    // ---- changes ----

    void allow(DirectRequests brokers, String text) {
        parse(text, AclPermissionType.ALLOW).add(brokers);
    }

    void deny(DirectRequests brokers, String text) {
        var acl = parse(text, AclPermissionType.DENY);
        denials.add(acl);
        acl.add(brokers);
    }

    /** PLAIN has the new password when the brokers have restarted. */
    void changePassword(DirectRequests brokers, String user, String password) {
        passwords.put(existing(user), valid(password));
        security.withPasswords(NODE, passwords);
        storeForScram(brokers, user);
    }

    /** Removes the denials, and returns true if it has put a password back. */
    boolean repair(DirectRequests brokers) {
        denials.forEach(acl -> acl.remove(brokers));
        denials.clear();
        var changed = firstPasswords.keySet().stream().filter(user -> !firstPasswords.get(user).equals(passwords.get(user)))
            .toList();
        changed.forEach(user -> changePassword(brokers, user, firstPasswords.get(user)));
        return !changed.isEmpty();
    }

    /** One request may change a user only once, so each mechanism has its own. */
    private void storeForScram(DirectRequests brokers, String user) {
        for (var name : mechanisms.stream().filter(ScramMechanism::isScram).toList()) {
            var request = new AlterUserScramCredentialsRequestData()
                .setUpsertions(List.of(credential(ScramMechanism.forMechanismName(name), user)));
            await("the user " + user + " cannot be stored", () -> Optional.of(withoutErrors(brokers.askAny(0, request))));
        }
    }

    private ScramCredentialUpsertion credential(ScramMechanism mechanism, String user) {
        try {
            var formatter = new ScramFormatter(mechanism);
            var salt = formatter.secureRandomBytes();
            return new ScramCredentialUpsertion().setName(user).setMechanism(mechanism.type()).setSalt(salt)
                .setIterations(mechanism.minIterations())
                .setSaltedPassword(formatter.saltedPassword(passwords.get(user), salt, mechanism.minIterations()));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this JDK cannot compute " + mechanism.mechanismName(), e);
        }
    }
}
