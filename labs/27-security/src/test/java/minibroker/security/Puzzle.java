package minibroker.security;

import static brokerfromscratch.testkit.security.AclWords.acls;
import static brokerfromscratch.testkit.security.AclWords.action;

import java.util.List;
import java.util.Set;

/** {@code lab diagnose 27}: the rules of a broker, and what it has decided. One of its classes has a bug. */
final class Puzzle {
    private static final String[] ACLS = {"ALLOW * READ topic readings", "ALLOW ships WRITE topic readings",
        "DENY ships READ topic readings", "ALLOW billing ALL topics invoices", "DENY * DELETE topic invoices"};
    private static final List<String> ACTIONS = List.of("monitor READ topic readings", "monitor WRITE topic readings",
            "ships DESCRIBE topic readings", "ships WRITE topic readings", "ships READ topic readings",
            "billing WRITE topic invoices-2026", "monitor READ topic invoices-2026", "billing DELETE topic invoices",
            "admin DELETE topic invoices", "monitor WRITE topic alarms");

    private Puzzle() {}

    public static void main(String[] arguments) {
        System.out.println("super.users=User:admin, and allow.everyone.if.no.acl.found=true. \"topics\" marks a prefix.");
        List.of(ACLS).forEach(acl -> System.out.println("  " + acl));
        System.out.println("\nThe decisions:");
        var authorizer = new Authorizer(acls(ACLS), Set.of("User:admin"), true);
        ACTIONS.forEach(each -> System.out.printf("  %-36s %s%n", each, authorizer.allows(action(each)) ? "allowed" : "refused"));

        System.out.println("\nThe ships may write 1,000 bytes a second, and save up to 10,000. They begin with that many.");
        var bucket = new TokenBucket(1_000, 10_000, 10_000, 0);
        for (var request : new int[][] {{0, 8_000}, {1, 5_000}, {3, 1_000}, {600, 40_000}}) {
            bucket = bucket.take(request[1], 1_000L * request[0]);
            System.out.printf("  second %3d: %5d bytes, wait %5d ms%n", request[0], request[1], bucket.waitMs());
        }
    }
}
