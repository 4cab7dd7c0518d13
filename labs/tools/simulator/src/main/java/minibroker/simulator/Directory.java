package minibroker.simulator;

import java.util.Comparator;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Supplier;

/** A directory with two lists of names: as the running process sees them, and as they would be after a power loss now. */
final class Directory implements Inode {
    final TreeMap<String, Inode> entries;
    final TreeMap<String, Inode> durable;

    /** @param names says which names are the same one */
    Directory(Comparator<? super String> names) {
        entries = new TreeMap<>(names);
        durable = new TreeMap<>(names);
    }

    @Override
    public void losePower(SplittableRandom random, Supplier<PowerLoss> survival) {
        entries.clear();
        entries.putAll(durable);
        entries.values().forEach(inode -> inode.losePower(random, survival));
    }

    /**
     * A change of names that was not forced yet: {@code inode} is removed from {@code from} and added to {@code to}.
     * {@code from} is null if the inode was created, and {@code to} is null if it was deleted.
     */
    record Change(Directory from, String fromName, Directory to, String toName, Inode inode) {
        boolean touches(Directory directory) {
            return from == directory || to == directory;
        }

        /** Returns false if the name before this change did not survive either. A rename cannot survive without the creation. */
        boolean stillApplies() {
            return from == null || from.durable.get(fromName) == inode;
        }

        void makeDurable() {
            if (from != null) {
                from.durable.remove(fromName, inode);
            }
            if (to != null) {
                to.durable.put(toName, inode);
            }
        }
    }
}
