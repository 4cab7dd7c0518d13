import java.time.*
// The broker has this name, too. An import by name comes first.
import java.time.Clock
import static brokerfromscratch.testkit.operations.LatencyTrial.latency

System.out.println("With a cluster: latency()  latency(\"linger.ms=50\", \"acks=1\")  latency(20000, \"batch.size=1000\")  metrics()")
