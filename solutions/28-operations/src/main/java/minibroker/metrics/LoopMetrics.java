package minibroker.metrics;

import java.util.concurrent.TimeUnit;
import minibroker.runtime.Environment;

/**
 * The share of time in which the event loop waits for work, from 0 to 1. Kafka has one such metric for its network threads and
 * one for its request handlers. Here, the loop does the work of both. Loop thread only.
 */
public final class LoopMetrics {
    private final Environment env;
    private final Meter idleNanos;                             // its rate, nanoseconds per nanosecond, is the share
    private final long waitedBeforeNanos;

    public LoopMetrics(Environment env) {
        this.env = env;
        this.idleNanos = new Meter(env.clock().nanos(), TimeUnit.NANOSECONDS);
        this.waitedBeforeNanos = env.transport().waitedNanos();
    }

    public void addTo(Metrics.Copy copy) {
        idleNanos.mark(env.transport().waitedNanos() - waitedBeforeNanos - idleNanos.count());
        copy.meter("kafka.server:type=KafkaRequestHandlerPool,name=RequestHandlerAvgIdlePercent", idleNanos);
        copy.gauge("kafka.network:type=SocketServer,name=NetworkProcessorAvgIdlePercent",
                idleNanos.oneMinuteRate(env.clock().nanos()));
    }
}
