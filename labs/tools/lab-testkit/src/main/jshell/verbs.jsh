import brokerfromscratch.testkit.*
import brokerfromscratch.testkit.shell.*
import java.nio.ByteBuffer
import java.nio.file.*
import java.time.Duration
import java.util.*
import java.util.stream.*
import minibroker.record.*
import minibroker.runtime.*
import minibroker.segment.*
import minibroker.simulator.*
import org.apache.kafka.clients.consumer.*
import org.apache.kafka.clients.producer.*
import static brokerfromscratch.testkit.shell.ConsoleCommands.*
import static brokerfromscratch.testkit.shell.FaultCommands.*
import static brokerfromscratch.testkit.shell.MetricCommands.*
import static brokerfromscratch.testkit.shell.ShellCommands.*
import static brokerfromscratch.testkit.shell.SiteCommands.*
import static brokerfromscratch.testkit.shell.StateCommands.*
import static brokerfromscratch.testkit.shell.TraceCommands.*

java.util.Locale.setDefault(Locale.ROOT)
System.out.println("Commands: cluster(1)  cluster(3)  produce(topic, value)  consume(topic)  segments(topic)  trace()  kill()  restart()  help()")
