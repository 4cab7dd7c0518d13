package workbook.clients;

import java.sql.SQLException;
import java.util.Collection;
import java.util.List;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRebalanceListener;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.common.TopicPartition;

/**
 * Counts the readings of each container in a database, which also has the offsets. Nothing is committed to the broker.
 *
 * <p><b>Invariant:</b> the totals contain each record before the stored offset of its partition once, and no other record.
 */
public final class Totals {
    private final Database database;

    /** Uses this connection, which nobody else may use at the same time. */
    public Totals(Database database) {
        this.database = database;
    }

    /** Joins the consumer's group. Whenever the consumer gets partitions, {@link #resume} is called before it reads them. */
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

    /** Lets the consumer continue each of these partitions at the offset that the database has. */
    public void resume(Consumer<String, Reading> consumer, Collection<TopicPartition> partitions) throws SQLException {
        // lesson::step3[todo="where does the consumer continue?"]
        for (var partition : partitions) {
            consumer.seek(partition, database.readOffset(partition));
        }
        // end::step3
    }

    /**
     * Counts the records of one poll, except those that are counted already. No transaction is open afterwards.
     *
     * @throws SQLException if the database fails. The caller must then end, or store the same records again
     */
    public void store(ConsumerRecords<String, Reading> records) throws SQLException {
        // lesson::step3[todo="count the readings, and store how far you are"]
        // tag::store[]
        try {
            for (var partition : records.partitions()) {
                long next = database.lockOffset(partition);
                for (var record : records.records(partition)) {
                    if (record.offset() >= next) {
                        database.count(record.value());
                        next = record.offset() + 1;
                    }
                }
                database.writeOffset(partition, next);
            }
            database.commit();
        } catch (SQLException | RuntimeException e) {
            database.rollback();
            throw e;
        }
        // end::store[]
        // end::step3
    }
}
