package brokerfromscratch.brokers;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("The bytes of a connection, in pieces of any size,")
class FramesTest {
    @ParameterizedTest
    @ValueSource(ints = {1, 3, 5, 100})
    @DisplayName("become their complete frames")
    void frames(int pieceBytes) {
        assertThat(cut("00000002aabb" + "00000001cc" + "00000005dd", pieceBytes)).containsExactly("00000002aabb", "00000001cc");
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3, 5, 100})
    @DisplayName("all pass, if they are no frames")
    void noFrames(int pieceBytes) {
        for (var bytes : List.of("00000001cc" + "1603010200010001", "ffffffff00", "0000000000000009")) {
            assertThat(String.join("", cut(bytes, pieceBytes))).isEqualTo(bytes);
        }
    }

    private static List<String> cut(String hex, int pieceBytes) {
        var bytes = HexFormat.of().parseHex(hex);
        var frames = new Frames();
        var found = new ArrayList<String>();
        for (int start = 0; start < bytes.length; start += pieceBytes) {
            frames.add(Arrays.copyOfRange(bytes, start, Math.min(bytes.length, start + pieceBytes)))
                .forEach(frame -> found.add(HexFormat.of().formatHex(frame)));
        }
        return found;
    }
}
