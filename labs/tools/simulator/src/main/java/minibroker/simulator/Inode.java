package minibroker.simulator;

import java.util.SplittableRandom;
import java.util.function.Supplier;

/** A file or directory on a simulated disk. As on a real disk, its name is stored in the directory that contains it. */
sealed interface Inode permits Directory, FileContent {
    /** Replaces the content with what a power loss leaves. */
    void losePower(SplittableRandom random, Supplier<PowerLoss> survival);
}
