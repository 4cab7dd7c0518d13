package ministreams.eos;

import brokerfromscratch.testkit.random.From;
import java.util.Map;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;

/** The random calls of step 1, with the producer and the consumer of {@link ExactlyOnceCheck}. */
public final class ExactlyOnceCalls {
    private final ExactlyOnceCheck.StrictProducer producer = new ExactlyOnceCheck.StrictProducer();
    private final ExactlyOnceCheck.GroupMember consumer = new ExactlyOnceCheck.GroupMember();
    private final ExactlyOnce delivery = new ExactlyOnce(producer, consumer);
    private int sent;

    public void send() {
        delivery.send(new ProducerRecord<>("output", "fishery", String.valueOf(++sent)));
    }

    public void rebalance() {
        consumer.generation++;
    }

    /** Returns what the transaction has committed. */
    public String commit(@From(0) long offset) {
        var before = producer.history().size();
        delivery.commit(Map.of(new TopicPartition("input", 0), new OffsetAndMetadata(offset)));
        var offsets = producer.consumerGroupOffsetsHistory();
        return producer.history().stream().skip(before).map(ProducerRecord::value).toList() + " with " + offsets.size()
            + " commits of offsets so far; the last one is " + offsets.stream().skip(Math.max(0, offsets.size() - 1)).toList()
            + " in generation " + producer.generations.stream().reduce((first, last) -> last).orElse(null);
    }
}
