// Kafka's consumer has this name, too. An import by name comes first.
import minibroker.offset.OffsetAndMetadata
