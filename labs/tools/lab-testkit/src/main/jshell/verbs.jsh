import brokerfromscratch.testkit.*
import brokerfromscratch.testkit.shell.*
import java.nio.ByteBuffer
import java.nio.file.*
import java.time.Duration
import java.time.Instant
import java.util.*
import java.util.stream.*
import minibroker.record.*
import minibroker.runtime.*
import minibroker.segment.*
import minibroker.simulator.*
import org.apache.kafka.clients.admin.Admin
import org.apache.kafka.clients.admin.AlterConfigOp
import org.apache.kafka.clients.admin.ConfigEntry
import org.apache.kafka.clients.admin.NewPartitions
import org.apache.kafka.clients.admin.NewTopic
import org.apache.kafka.clients.admin.OffsetSpec
import org.apache.kafka.clients.admin.RecordsToDelete
import org.apache.kafka.clients.consumer.*
import org.apache.kafka.clients.producer.*
import org.apache.kafka.common.TopicPartition
import org.apache.kafka.common.config.ConfigResource
import org.apache.kafka.common.serialization.*
import org.apache.kafka.streams.*
import org.apache.kafka.streams.kstream.*
import org.apache.kafka.streams.state.*
// Two of the imported packages have each of these names. An import by name comes first.
import java.util.function.Predicate
import minibroker.record.Record
import org.apache.kafka.clients.consumer.CloseOptions
import org.apache.kafka.clients.consumer.Consumer
import org.apache.kafka.clients.consumer.GroupProtocol
import static brokerfromscratch.testkit.shell.ClientCommands.*
import static brokerfromscratch.testkit.shell.ConsoleCommands.*
import static brokerfromscratch.testkit.shell.FaultCommands.*
import static brokerfromscratch.testkit.shell.LogCommands.*
import static brokerfromscratch.testkit.shell.MetricCommands.*
import static brokerfromscratch.testkit.shell.OwnBrokerCommands.*
import static brokerfromscratch.testkit.shell.ShellCommands.*
import static brokerfromscratch.testkit.shell.SiteCommands.*
import static brokerfromscratch.testkit.shell.StateCommands.*
import static brokerfromscratch.testkit.shell.StreamsCommands.*
import static brokerfromscratch.testkit.shell.TopicCommands.*
import static brokerfromscratch.testkit.shell.TraceCommands.*

java.util.Locale.setDefault(Locale.ROOT)
Warnings.holdBack()
MemoryStores.makeDefault()
if (OwnBroker.isInUse()) OwnBroker.open(); else System.out.print("""
    Commands: cluster(1)  produce(topic, value)  consume(topic)  log(topic)  help()
    Unlike Kafka's defaults, these brokers clean up twice a second, keep records
    forever, and time out members of the new protocol sooner: help("defaults")
    """);
