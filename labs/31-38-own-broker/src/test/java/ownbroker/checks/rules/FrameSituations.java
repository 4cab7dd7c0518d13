package ownbroker.checks.rules;

import java.io.IOException;
import java.util.Arrays;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Connections with several frames, which the network cuts anywhere. */
final class FrameSituations extends Situations {
    private final FrameTest frames;

    FrameSituations(FrameTest test) {
        super(test);
        frames = test;
    }

    void read() throws IOException {
        generate(200, () -> {
            var connection = new Arrivals();
            var sent = Stream.generate(this::anyFrame).limit(dice.size(1, 4)).toList();
            for (var frame : sent) {
                var cuts = anyCuts(Integer.BYTES + frame.length);
                tell("A length and its %d bytes are sent, and cut at the positions %s.", frame.length, Arrays.toString(cuts));
                connection.add(FrameTest.framed(frame), cuts);
            }
            sent.forEach(frame -> frames.expectFrame(connection, frame, "Each call returns the next frame, and all of it."));

            var last = FrameTest.framed(anyFrame());
            var part = Arrays.copyOf(last, dice.edgeOr(0, last.length - 1));
            startOver();
            tell("A length and its bytes are %d bytes in all. The client hangs up after %d.", last.length, part.length);
            frames.expectEnd(part, anyCuts(part.length));
        });
    }

    private byte[] anyFrame() {
        return dice.bytes(dice.laterOneIn(4) ? dice.oneOf(255, 256, 8_192, 8_193, 70_000) : dice.edgeOr(0, 40));
    }

    private int[] anyCuts(int length) {
        return IntStream.generate(() -> dice.edgeOr(0, length)).limit(dice.size(0, 5)).distinct().sorted().toArray();
    }
}
