// The command of lab 08. It needs a running cluster(1), and none of your classes.
import java.time.Duration
import org.apache.kafka.clients.consumer.Consumer
import org.apache.kafka.clients.consumer.ConsumerRebalanceListener
import org.apache.kafka.clients.consumer.CooperativeStickyAssignor
import org.apache.kafka.clients.producer.ProducerRecord
import org.apache.kafka.common.TopicPartition
import org.apache.kafka.common.errors.RebalanceInProgressException

// m3 joins m1 and m2, while m2 is busy and m1 reads on. Each calls whenRevoked in onPartitionsRevoked.
void handOver(java.util.function.Consumer<Consumer<String, String>> whenRevoked) throws Exception {
    var name = "handover-" + UUID.randomUUID();                    // of the topic and of the group
    clients().createTopic(name, 6);
    var monitors = new ArrayList<Consumer<String, String>>();
    var read = new ArrayList<String>();
    Runnable start = () -> {
        var monitor = clients().consumer(Map.of("group.id", name, "enable.auto.commit", true, "auto.offset.reset", "earliest",
            "heartbeat.interval.ms", 100, "partition.assignment.strategy", List.of(CooperativeStickyAssignor.class)));
        monitor.subscribe(List.of(name), new ConsumerRebalanceListener() {
            public void onPartitionsRevoked(Collection<TopicPartition> partitions) {
                whenRevoked.accept(monitor);
            }
            public void onPartitionsAssigned(Collection<TopicPartition> partitions) {}
        });
        monitors.add(monitor);
    };
    java.util.function.Consumer<Consumer<String, String>> poll =
        monitor -> monitor.poll(Duration.ofMillis(20)).forEach(reading -> read.add(reading.value()));

    start.run();
    start.run();
    while (monitors.stream().anyMatch(monitor -> monitor.assignment().size() != 3)) {
        monitors.forEach(poll);
    }
    var m1 = monitors.get(0);
    start.run();
    try {
        while (true) {                                              // until m1 has joined again; nothing is read yet
            List.of(m1, monitors.get(2)).forEach(poll);
            m1.commitSync();
        }
    } catch (RebalanceInProgressException waitsForM2) {
        try (var producer = clients().producer()) {
            m1.assignment().forEach(each -> IntStream.range(0, 100)
                .forEach(i -> producer.send(new ProducerRecord<>(name, each.partition(), null, each + "/" + i))));
        }
    }
    while (read.size() < 300) {
        poll.accept(m1);
    }
    while (monitors.stream().anyMatch(monitor -> monitor.assignment().size() != 2
            || monitor.assignment().stream().anyMatch(each -> monitor.currentLag(each).orElse(1) > 0))) {
        monitors.forEach(poll);
    }
    monitors.forEach(Consumer::close);
    System.out.printf("m1 read 300 readings during the rebalance. m3 read %d of them again.%n", read.size() - 300);
}
