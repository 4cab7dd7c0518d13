package minibroker.security;

import brokerfromscratch.testkit.Clients;
import brokerfromscratch.testkit.ClusterKind;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;

/** {@code lab break 27}: on a broker without security, the address is all that a client needs. */
final class ItBreaks {
    private ItBreaks() {}

    public static void main(String[] arguments) throws Exception {
        try (var cluster = ClusterKind.IN_JVM.start(Map.of()); var billing = Clients.of(cluster); var you = Clients.of(cluster)) {
            billing.createTopic("readings", 6);
            billing.createTopic("invoices", 1);
            Invoices.write(billing);
            var admin = you.admin();
            System.out.println("You work on the monitor, and know the address of the broker.");
            System.out.println("You ask for its topics: " + new TreeSet<>(admin.listTopics().names().get()));
            System.out.println("You run the two lines:");
            Invoices.take(you).forEach(invoice -> System.out.println("  " + invoice));
            System.out.println("The groups that show who has read them: " + admin.listGroups().all().get());
            admin.deleteTopics(List.of("invoices")).all().get();
            System.out.println("One more line deletes them. The topics are now: " + admin.listTopics().names().get());
        }
    }
}
