package ministreams.eos;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.Map;
import ministreams.Connection;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.errors.TimeoutException;

/** Interrupts an instance once, at a chosen point of the first turn in which it changes a total. */
public final class FaultyConnection extends Connection {
    /** The exit code of a process that has reached its point. */
    static final int KILLED = 137;

    /** The points between the steps of a turn. Each is directly after a call of the producer, unless it says otherwise. */
    enum Point {
        AFTER_CHANGELOG("send", "between the changelog and the output"),
        AFTER_FLUSH("flush", "after the results, before the offsets"),
        /** Directly before the call, because records and offsets can be sent in any order. */
        AFTER_OFFSETS("commitTransaction", "after results and offsets, before the commit"),
        AFTER_COMMIT("commitTransaction", "directly after the commit");

        final String method;
        final String inWords;

        Point(String method, String inWords) {
            this.method = method;
            this.inWords = inWords;
        }
    }

    private final Point point;
    private final Runnable fault;
    private boolean hasChangedTotal;
    private boolean hasHappened;

    FaultyConnection(Point point, Runnable fault, String... arguments) {
        super(arguments);
        this.point = point;
        this.fault = fault;
    }

    /** Returns a connection of instance a whose producer throws an exception at this point. */
    static FaultyConnection timingOut(Point point, String broker) {
        return new FaultyConnection(point, () -> {
            throw new TimeoutException("no response " + point.inWords);
        }, broker, "a");
    }

    /** Takes a broker's address and a point, at which the process ends as with SIGKILL: nothing is closed or aborted. */
    public static void main(String[] arguments) {
        var point = Point.valueOf(arguments[1]);
        var connection = new FaultyConnection(point, () -> Runtime.getRuntime().halt(KILLED), arguments[0], "a");
        var supervisor = new Supervisor(() -> EnergyTotals.engine(connection));
        while (true) {
            supervisor.turn();
        }
    }

    boolean hasHappened() {
        return hasHappened;
    }

    @Override
    @SuppressWarnings("unchecked")
    public Producer<String, String> producer(Map<String, Object> settings) {
        var producer = super.producer(settings);
        return (Producer<String, String>) Proxy.newProxyInstance(Producer.class.getClassLoader(), new Class<?>[] {Producer.class},
            (proxy, method, arguments) -> call(producer, method, arguments));
    }

    private Object call(Producer<String, String> producer, Method method, Object[] arguments) throws Throwable {
        try {
            if (point == Point.AFTER_OFFSETS) {
                failAt(method, producer);
            }
            var result = method.invoke(producer, arguments);
            hasChangedTotal |= arguments != null && arguments[0] instanceof ProducerRecord<?, ?> record
                && record.topic().endsWith("-changelog");
            failAt(method, producer);
            return result;
        } catch (InvocationTargetException e) {
            throw e.getCause();
        }
    }

    private void failAt(Method method, Producer<String, String> producer) {
        if (hasChangedTotal && !hasHappened && method.getName().equals(point.method)) {
            hasHappened = true;
            producer.flush();               // the worst case: all records so far are in the logs
            fault.run();
        }
    }
}
