package minibroker.directories;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import minibroker.log.DirectoryContents;
import minibroker.runtime.Setting;
import minibroker.runtime.Storage;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.ConfigDef.Type;

/**
 * What a start finds at the paths of {@code log.dirs}. Directories are recognised by their ids, so their order and their paths
 * may change. A survey writes nothing.
 */
public final class DirectorySurvey {
    /** The setting with which an administrator gives up directories. */
    public static final Setting<List<String>> LOST = Setting.of("lost.directory.ids", Type.LIST, List.of(), null,
            "The directory.id of each data directory that is lost for good. Kafka does not have this setting.");

    /**
     * One path of {@code log.dirs}.
     *
     * @param id      null if it has no {@code meta.properties}
     * @param list    null if it has none
     * @param failure null if it can be read
     */
    record Found(Storage storage, Uuid id, DirectoryList list, IOException failure) {
        static Found at(Storage storage) {
            try {
                var id = new DirectoryContents(storage).directoryId().orElse(null);
                return new Found(storage, id, DirectoryList.read(storage).orElse(null), null);
            } catch (IOException e) {
                return new Found(storage, null, null, e);
            }
        }

        boolean isMain() {
            return id != null && list != null && id.equals(list.main());
        }

        /** Returns true for the only directory of a broker, also in the formats of older releases. */
        boolean isAlone() {
            return id != null && list == null;
        }

        boolean hasLogs() throws IOException {
            return !new DirectoryContents(storage).logs().isEmpty();
        }
    }

    private final List<Found> all;
    private final List<String> lostIds;
    private final boolean isInCluster;
    private final DirectoryList list;                           // null if the broker has had one directory, or none
    private final Found main;

    /**
     * Looks at the directories.
     *
     * @param lostIds     the value of {@link #LOST}
     * @param isInCluster whether other nodes have the metadata, too
     * @throws IOException if the main directory is missing, or a directory belongs to another broker; the message says what to do
     */
    public DirectorySurvey(List<Storage> storages, List<String> lostIds, boolean isInCluster) throws IOException {
        this.all = storages.stream().map(Found::at).toList();
        this.lostIds = lostIds;
        this.isInCluster = isInCluster;
        this.list = first(Found::isMain).or(() -> first(found -> found.list() != null)).map(Found::list).orElse(null);
        this.main = list == null ? firstMain() : listedMain();
        for (var other : others()) {
            requireSameBroker(other);
        }
    }

    /** Returns the directory with the broker's identity and its metadata. It may not exist yet. */
    public Storage main() {
        return main.storage();
    }

    List<Found> others() {
        return all.stream().filter(found -> found != main).toList();
    }

    /** Returns the directories that this broker has used: their paths by their ids. */
    Map<Uuid, String> known() {
        return list == null ? Map.of() : list.paths();
    }

    /** Returns a path as {@code log.dirs} spells it. A request or a stored list may have it with its symbolic links resolved. */
    String asConfigured(String path) {
        return first(found -> found.storage().isAt(path)).map(found -> found.storage().location()).orElse(path);
    }

    /** Returns true if an administrator has given up all of these directories. */
    boolean areLost(Collection<Uuid> ids) {
        return ids.stream().map(Uuid::toString).allMatch(lostIds::contains);
    }

    /** Returns the line for {@code server.properties} that gives up these directories. */
    static String settingFor(Collection<Uuid> ids) {
        return LOST.name() + "=" + ids.stream().map(Uuid::toString).collect(Collectors.joining(","));
    }

    /** Returns the directory that the broker has used alone so far, or the first one of a new broker. */
    private Found firstMain() throws IOException {
        var used = first(found -> found.id() != null);
        var unreadable = first(found -> found.failure() != null);
        if (used.isEmpty() && unreadable.isPresent()) {
            throw unreadable.get().failure();                   // it may be the one
        }
        return used.orElse(all.get(0));
    }

    private Found listedMain() throws IOException {
        var present = first(found -> list.main().equals(found.id()));
        if (present.isPresent()) {
            return present.get();
        }
        var missing = new ArrayList<>(list.paths().keySet());
        all.forEach(found -> missing.remove(found.id()));
        if (isInCluster && areLost(missing)) {
            return newMain();
        }
        var why = first(found -> found.failure() != null).map(found -> " (" + found.failure().getMessage() + ")").orElse("");
        throw new IOException(("the main data directory, last seen at %s, is missing, empty or not in log.dirs%s. Nothing was "
                + "changed. Put it back. If it is lost for good, %s").formatted(list.paths().get(list.main()), why, isInCluster
                ? "name an empty directory in log.dirs and set " + settingFor(missing)
                : "so is the only list of the topics, and the broker can only begin again with empty directories"));
    }

    /** Returns the directory that replaces a lost main directory. An interrupted start may have given it an id already. */
    private Found newMain() throws IOException {
        for (var found : all) {
            var isFree = found.isAlone() ? !known().containsKey(found.id()) : found.id() == null && found.failure() == null;
            if (isFree && !found.hasLogs()) {
                return found;
            }
        }
        throw new IOException("log.dirs has no empty directory that could replace " + list.paths().get(list.main()));
    }

    private void requireSameBroker(Found other) throws IOException {
        var isOurs = other.id() == null || known().containsKey(other.id()) && !other.id().equals(main.id())
                || other.list() != null && other.list().main().equals(main.id()) && !other.isMain();
        if (!isOurs) {
            throw new IOException(("%s and %s do not belong together: one is a copy, is from another broker, or was replaced. "
                    + "Nothing was changed. Remove one of them from log.dirs, or empty it")
                    .formatted(main.storage().location(), other.storage().location()));
        }
    }

    private Optional<Found> first(Predicate<Found> wanted) {
        return all.stream().filter(wanted).findFirst();
    }
}
