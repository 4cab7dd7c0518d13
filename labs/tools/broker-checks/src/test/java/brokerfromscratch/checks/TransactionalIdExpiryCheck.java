package brokerfromscratch.checks;

import static org.assertj.core.api.Assertions.assertThat;

import brokerfromscratch.testkit.Clients;
import brokerfromscratch.testkit.ClusterTest;
import brokerfromscratch.testkit.Patience;
import brokerfromscratch.testkit.PublicProtocol;
import java.util.Map;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@PublicProtocol
@ClusterTest(settings = {"transaction.state.log.num.partitions=1", "transactional.id.expiration.ms=200",
    "transaction.abort.timed.out.transaction.cleanup.interval.ms=50",
    "transaction.remove.expired.transaction.cleanup.interval.ms=50"})
@DisplayName("A transactional id that is not used")
class TransactionalIdExpiryCheck {
    @Test
    @DisplayName("is forgotten after transactional.id.expiration.ms")
    void expires(Clients clients) {
        clients.producer(Map.of("transactional.id", "idle")).initTransactions();
        var admin = clients.admin();
        Patience.await("the transactional id has expired")
                .untilAsserted(() -> assertThat(admin.listTransactions().all().get()).isEmpty());
    }
}
