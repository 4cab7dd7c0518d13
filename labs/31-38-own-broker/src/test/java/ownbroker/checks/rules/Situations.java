package ownbroker.checks.rules;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;

/**
 * Generates situations for a task, and says what must hold in each. <b>The subclasses give the answers away.</b>
 *
 * <p>A situation is the same in every run. To debug the one that a failure names, run the test with {@code -Dsituation=17}.
 * Every situation must be one that a broker can get into, and every answer that the task allows must pass.
 */
abstract class Situations {
    private static final int PRINTED_BYTES = 4_000;

    final Scenario test;
    final Sandbox sandbox = Sandbox.current();
    Dice dice;
    private int number;

    interface Situation {
        void play() throws IOException;
    }

    Situations(Scenario test) {
        this.test = test;
    }

    /** Stops at the first situation that fails, and shows only what your code has printed in that one. */
    void generate(int count, Situation situation) throws IOException {
        var only = Integer.getInteger("situation");
        var out = System.out;
        var err = System.err;
        var printed = new Printed();
        System.setOut(new PrintStream(printed, false, StandardCharsets.UTF_8));
        System.setErr(System.out);
        try {
            for (number = only == null ? 1 : only; number <= (only == null ? count : only); number++) {
                dice = new Dice(number, count);
                startOver();
                situation.play();
                printed.reset();
            }
        } finally {
            System.setOut(out);
            System.setErr(err);
            out.print(printed.toString(StandardCharsets.UTF_8));
        }
    }

    /** Forgets the story of this situation so far. */
    void startOver() {
        test.startOver();
        tell("Situation %d:", number);
    }

    void tell(String format, Object... arguments) {
        test.tell(format, arguments);
    }

    static String entries(int count) {
        return count + (count == 1 ? " entry" : " entries");
    }

    void expect(String what, Object expected, Object got, String why) {
        test.expect(what, expected, got, why);
    }

    /** For a rule that allows several values. */
    void expectBetween(String what, long min, long max, long got, String whyNotLess, String whyNotMore) {
        if (got < min || got > max) {
            var bound = min == max ? "" : got < min ? "at least " : "at most ";
            fail(what + ": expected " + bound + (got < min ? min : max) + ", got " + got, got < min ? whyNotLess : whyNotMore);
        }
    }

    void fail(String finding, String why) {
        test.require(false, finding, why);
    }

    private static final class Printed extends ByteArrayOutputStream {
        @Override
        public synchronized void write(byte[] bytes, int offset, int length) {
            super.write(bytes, offset, Math.max(0, Math.min(length, PRINTED_BYTES - size())));
        }
    }
}
