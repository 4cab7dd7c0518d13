import java.time.*
import static brokerfromscratch.testkit.operations.LatencyTrial.latency

System.out.println("With a cluster: latency()  latency(\"linger.ms=50\", \"acks=1\")  latency(20000, \"batch.size=1000\")  metrics()")
