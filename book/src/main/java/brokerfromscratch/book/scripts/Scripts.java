package brokerfromscratch.book.scripts;

import brokerfromscratch.recording.Recording;
import java.util.Map;
import java.util.function.Supplier;

/** All recordings, by the names that pages use. */
public final class Scripts {
    public static final Map<String, Supplier<Recording>> BY_NAME = Map.of(
        "killed-leader", KilledLeader::recording,
        "lost-reading", LostReading::recording,
        "committed-and-lost", OldEpoch::lost,
        "committed-and-safe", OldEpoch::safe);

    private Scripts() {}
}
