package minibroker.record;

import static brokerfromscratch.testkit.check.Expect.expect;

import brokerfromscratch.testkit.forced.TwoThreads;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.function.Supplier;

/** Stops one call at each of its points in turn, and lets another thread make a call with other bytes meanwhile. */
abstract class TwoCallers implements Runnable {
    /** The calls of step 1. */
    static final class OfVarint extends TwoCallers {
        @Override
        public void run() {
            race("writeLong and readLong", () -> writeAndRead(300), () -> writeAndRead(-70_000));
        }

        private static String writeAndRead(long number) {
            var buffer = ByteBuffer.allocate(20);
            Varint.writeLong(buffer, number);
            return Readings.hex(buffer.flip()) + ", read as " + Varint.readLong(buffer);
        }
    }

    /** The calls of step 3. */
    static final class OfValidator extends TwoCallers {
        @Override
        public void run() {
            var first = Readings.first();
            var second = Readings.second();
            race("crcOf", () -> BatchValidator.crcOf(first, 0, first.limit()),
                () -> BatchValidator.crcOf(second, 0, second.limit()));
        }
    }

    /** Runs a scenario in which the class with this name can be stopped. */
    static void check(Class<? extends TwoCallers> scenario, String name) {
        TwoThreads.run(scenario, other -> other.equals(name) || other.startsWith(name + "$"));
    }

    static void race(String what, Supplier<Object> one, Supplier<Object> other) {
        var alone = List.of(one.get(), other.get());
        var results = new Object[2];
        for (int point = 0; ; point++) {
            var stoppedAt = TwoThreads.interrupt(() -> results[0] = one.get(), point, () -> results[1] = other.get());
            if (stoppedAt.isEmpty()) {
                return;
            }
            expect(what + " in two threads, if one is interrupted before " + stoppedAt.get(), List.of(results))
                .ifSo(alone.equals(List.of(one.get(), other.get())), "the calls share a static field. Use a local variable.")
                .toBe(alone,
                    "These are the results of the same calls, one after the other. Each thread has a buffer of its own.");
        }
    }
}
