import org.apache.kafka.common.TopicPartition
