package workbook.clients;

import java.sql.SQLException;
import java.util.Collection;
import java.util.List;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRebalanceListener;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.common.TopicPartition;

public final class Totals {
    private final Database database;

    public Totals(Database database) {
        this.database = database;
    }

    public void subscribe(Consumer<String, Reading> consumer) {
        consumer.subscribe(List.of(Reading.TOPIC), new ConsumerRebalanceListener() {
            @Override
            public void onPartitionsAssigned(Collection<TopicPartition> partitions) {
                try {
                    resume(consumer, partitions);
                } catch (SQLException e) {
                    throw new IllegalStateException("cannot read the offsets of " + partitions, e);
                }
            }

            @Override
            public void onPartitionsRevoked(Collection<TopicPartition> partitions) {
                // between two polls, everything is in the database
            }
        });
    }

    public void resume(Consumer<String, Reading> consumer, Collection<TopicPartition> partitions) throws SQLException {
        for (var partition : partitions) {
            consumer.seek(partition, database.readOffset(partition));
        }
    }

    public void store(ConsumerRecords<String, Reading> records) throws SQLException {
        for (var record : records) {
            var partition = new TopicPartition(record.topic(), record.partition());
            try {
                if (database.lockOffset(partition) <= record.offset()) {
                    database.writeOffset(partition, record.offset() + 1);
                    database.count(record.value());
                    database.commit();
                }
            } finally {
                database.rollback();
            }
        }
    }
}
