import brokerfromscratch.testkit.streams.*
import static brokerfromscratch.testkit.streams.MemoryTopics.input
// Kafka Streams or the broker has these names, too. An import by name comes first.
import ministreams.Connection
import ministreams.KeyValue
import ministreams.Topology
