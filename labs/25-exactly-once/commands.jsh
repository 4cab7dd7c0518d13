import brokerfromscratch.testkit.streams.*
import ministreams.*
// Kafka Streams or the broker has these names, too. An import by name comes first.
import ministreams.Connection
import ministreams.KeyValue
import ministreams.Topology
