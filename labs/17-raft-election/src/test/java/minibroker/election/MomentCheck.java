package minibroker.election;

import static org.assertj.core.api.Assertions.assertThat;

import brokerfromscratch.testkit.Clients;
import brokerfromscratch.testkit.Cluster;
import brokerfromscratch.testkit.ClusterKind;
import brokerfromscratch.testkit.ClusterTest;
import brokerfromscratch.testkit.MiniBrokerOnly;
import brokerfromscratch.testkit.Patience;
import brokerfromscratch.testkit.check.Moment;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.QuorumInfo;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@Moment
@MiniBrokerOnly("the other brokers are mini-brokers, too")
@ClusterTest(on = ClusterKind.WITH_TWO_FINISHED)
@DisplayName("Your broker and two others elect a controller")
class MomentCheck {
    private static final int YOURS = 1;

    @Test
    @DisplayName("the controller is killed, your broker votes, and stock clients continue")
    void newController(Cluster cluster, Clients clients) throws Exception {
        var producer = clients.producer(Map.of("delivery.timeout.ms", 30_000, "max.block.ms", 30_000));
        clients.createTopic("readings", 1, List.of(1, 2, 3));
        producer.send(new ProducerRecord<>("readings", "before")).get();
        var admin = clients.admin();
        var first = quorum(admin);
        System.out.printf("Broker %d runs your classes. The controller is broker %d, elected in epoch %d.%n",
            YOURS, first.leaderId(), first.leaderEpoch());

        var killed = System.nanoTime();
        cluster.kill(first.leaderId());
        Patience.await("another controller is elected")
            .ignoreExceptions().until(() -> quorum(admin).leaderId() != first.leaderId() && quorum(admin).leaderId() > 0);
        var second = quorum(admin);
        System.out.printf("Broker %d is killed. After %.1f s, broker %d is the controller, elected in epoch %d.%n",
            first.leaderId(), (System.nanoTime() - killed) / 1e9, second.leaderId(), second.leaderEpoch());
        System.out.println(second.leaderId() == YOURS ? "It is yours: it has counted two votes of three."
            : "Two votes of three were needed, so it has the vote of your broker.");
        assertThat(second.leaderEpoch()).isGreaterThan(first.leaderEpoch());

        producer.send(new ProducerRecord<>("readings", "after")).get();
        clients.createTopic("alarms", 1, List.of(1));                  // only a controller can do this
        assertThat(clients.read(new TopicPartition("readings", 0), 2)).extracting(ConsumerRecord::value)
            .containsExactly("before", "after");
        System.out.println("A stock producer and consumer continue, and the new controller has created another topic.");
    }

    private static QuorumInfo quorum(Admin admin) throws Exception {
        return admin.describeMetadataQuorum().quorumInfo().get();
    }
}
