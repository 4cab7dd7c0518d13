package brokerfromscratch.compiler.missing;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.random.RandomGenerator;
import java.util.zip.Checksum;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("long")
@DisplayName("What we add to TeaVM gives the same results as the JDK")
class SameAsTheJdkTest {
    /** The largest ones make it likely that a number is drawn again. */
    private static final List<Integer> INT_BOUNDS = List.of(1, 2, 3, 16, 1000, 1 << 30, (1 << 30) + 1, Integer.MAX_VALUE);
    private static final List<Long> LONG_BOUNDS = List.of(1L, 3L, 1L << 40, 1_000_000_007L, (1L << 62) + 1, Long.MAX_VALUE);

    @Test
    @DisplayName("SplittableRandom, also after many splits")
    void splittableRandom() {
        var ours = new SplittableRandom(-7);
        var jdk = new java.util.SplittableRandom(-7);
        for (int split = 0; split < 1000; split++) {
            assertThat(draws(ours)).as("after %d splits", split).isEqualTo(draws(jdk));
            ours = ours.split();
            jdk = jdk.split();
        }
    }

    @Test
    @DisplayName("Random")
    void random() {
        for (long seed = -500_000_000; seed < 500_000_000; seed += 1_000_003) {
            assertThat(draws(new Random(seed))).as("seed %d", seed).isEqualTo(draws(new java.util.Random(seed)));
        }
    }

    @Test
    @DisplayName("CRC32C of a buffer")
    void checksum() {
        var bytes = new byte[1000];
        new java.util.Random(1).nextBytes(bytes);
        Checksum ours = new CRC32C();
        Checksum jdk = new java.util.zip.CRC32C();

        Methods.update(ours, Methods.slice(ByteBuffer.wrap(bytes).position(900), 3, 800));
        jdk.update(ByteBuffer.wrap(bytes).position(900).slice(3, 800));

        assertThat(ours.getValue()).isEqualTo(jdk.getValue());
    }

    @Test
    @DisplayName("the lines of a text")
    void lines() {
        for (var text : List.of("", "\n", "a", "a\n", "a\n\n", "\na\r\nb\rc")) {
            assertThat(Methods.lines(text)).containsExactlyElementsOf(text.lines().toList());
        }
    }

    private static List<Object> draws(RandomGenerator random) {
        var bytes = new byte[11];
        random.nextBytes(bytes);
        var draws = new ArrayList<Object>(List.of(Arrays.toString(bytes), random.nextInt(), random.nextLong(),
            random.nextBoolean(), random.nextDouble()));
        INT_BOUNDS.forEach(bound -> draws.addAll(List.of(random.nextInt(bound), random.nextInt(-5, bound - 5))));
        LONG_BOUNDS.forEach(bound -> draws.addAll(List.of(random.nextLong(bound), random.nextLong(-5, bound - 5))));
        return draws;
    }
}
