import java.io.IOException;
import java.util.Map;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;

/**
 * A producer that writes to a topic of its own every 20 ms, and reports its longest wait for an acknowledgement. It runs in a
 * separate process, so that the garbage collections of a scenario's clients do not count as waiting.
 */
final class Bystander implements AutoCloseable {
    static final String TOPIC = "bystander";
    private static final int PAUSE_MS = 20;
    private static final int WARM_UP_RECORDS = 300;

    private final Process process;

    Bystander(Cluster cluster) throws IOException {
        process = new ProcessBuilder(Cluster.JAVA, "-Xmx64m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1",
                "-Dlog4j2.configurationFile=" + System.getProperty("log4j2.configurationFile"),
                "-cp", System.getProperty("java.class.path"), "Bystander",
                cluster.client(Map.of()).get("bootstrap.servers").toString())
                .redirectError(ProcessBuilder.Redirect.INHERIT).start();
    }

    /** Returns the longest wait since the last call, including a wait that has not ended yet. */
    double longestWaitMs() throws IOException {
        process.getOutputStream().write('?');
        process.getOutputStream().flush();
        var nanos = process.inputReader().readLine();
        if (nanos == null) {
            throw new IOException("the other client could not write");
        }
        return Long.parseLong(nanos) / 1e6;
    }

    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }

    public static void main(String[] args) throws Exception {
        var settings = Map.<String, Object>of("bootstrap.servers", args[0], "linger.ms", 0, "enable.metrics.push", false);
        try (var producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
            for (int i = 0; i < WARM_UP_RECORDS; i++) {
                write(producer);
            }
            while (true) {
                var longestNanos = 0L;
                while (System.in.available() == 0) {
                    longestNanos = Math.max(longestNanos, write(producer));
                    Thread.sleep(PAUSE_MS);
                }
                System.in.read();
                System.out.println(longestNanos);
            }
        }
    }

    private static long write(KafkaProducer<String, String> producer) throws Exception {
        var began = System.nanoTime();
        producer.send(new ProducerRecord<>(TOPIC, "x")).get();
        return System.nanoTime() - began;
    }
}
