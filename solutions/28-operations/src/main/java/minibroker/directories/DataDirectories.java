package minibroker.directories;

import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import minibroker.directories.DirectorySurvey.Found;
import minibroker.log.LogDirectory;
import minibroker.runtime.Storage;
import minibroker.runtime.Worker;
import org.apache.kafka.common.Uuid;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The data directories of one broker, from its start to its end.
 *
 * <pre>
 *   new ──▶ online ── is deleted, renamed or broken, or is missing at a start ──▶ offline ── lost.directory.ids ──▶ forgotten
 *             ▲                                                                     │
 *             └──────────────────────── is back at a start ─────────────────────────┘
 * </pre>
 *
 * <p>The main directory is always online: without it, the broker stops. Loop thread only.
 */
public final class DataDirectories {
    private static final Logger LOG = LoggerFactory.getLogger(DataDirectories.class);

    /** Opens and locks one directory. */
    public interface Opener {
        /** Throws an exception if it cannot be used. */
        LogDirectory open(Storage storage) throws IOException;
    }

    /** Something that is done with each directory. */
    public interface Action {
        /** Throws an exception if the directory has failed. */
        void run(LogDirectory directory) throws IOException;
    }

    private final DirectorySurvey survey;
    private final LogDirectory main;
    private final List<LogDirectory> online = new ArrayList<>();
    private final Map<Uuid, String> missing = new LinkedHashMap<>();           // they may have logs; their last paths by id
    private final Set<String> unusable = new LinkedHashSet<>();                // the paths of log.dirs that are not online
    private Consumer<LogDirectory> whenFailed = directory -> {};

    /** Creates the directories of a broker whose main directory is open. Call {@link #openOthers} next. */
    public DataDirectories(DirectorySurvey survey, LogDirectory main) {
        this.survey = survey;
        this.main = main;
        online.add(main);
        survey.known().forEach((id, path) -> missing.put(id, asConfigured(path)));
        missing.remove(main.directoryId());
    }

    // ---- the start ----

    /** Opens the directories that the broker knows, and then the new ones. Those that cannot be used are offline. */
    public void openOthers(Opener opener) throws IOException {
        var byKnown = survey.others().stream().collect(Collectors.partitioningBy(found -> missing.containsKey(found.id())));
        byKnown.get(true).forEach(found -> open(found, opener));
        byKnown.get(false).forEach(found -> open(found, storage -> opener.open(prepared(found))));
        if (online.size() > 1 || !survey.known().isEmpty()) {
            writeLists();                                       // before a new directory gets its first log
        }
    }

    private void open(Found found, Opener opener) {
        try {
            var directory = opener.open(found.storage());
            online.add(directory);
            missing.remove(directory.directoryId());
        } catch (IOException e) {
            unusable.add(found.storage().location());
            LOG.error("the data directory {} is offline: {}", found.storage().location(),
                    e.getClass() == IOException.class ? e.getMessage() : e.toString());     // others may name only a path
        }
    }

    /** Creates a new directory. It gets the list before its id, so that it never looks like the only directory of a broker. */
    private Storage prepared(Found found) throws IOException {
        var storage = found.storage();
        if (found.failure() != null) {
            throw found.failure();
        }
        if (missing.containsValue(storage.location()) && !areMissingLost()) {
            throw new IOException("it is missing or empty, or has no meta.properties");
        }
        if (found.hasLogs()) {
            throw new IOException("it has logs that this broker does not know or has given up. Empty it to use it again");
        }
        storage.createDirectory("");
        list().write(storage);
        return storage;
    }

    private DirectoryList list() {
        var paths = new LinkedHashMap<>(missing);
        online.forEach(directory -> paths.put(directory.directoryId(), directory.storage().location()));
        return new DirectoryList(main.directoryId(), paths);
    }

    private void writeLists() throws IOException {
        var list = list();
        forEach(directory -> list.write(directory.storage()));
    }

    /** Returns true if directories are missing, and an administrator has given up all of them. */
    public boolean areMissingLost() {
        return isAnyMissing() && survey.areLost(missing.keySet());
    }

    /** Forgets the missing directories. Call this when no replica depends on them. */
    void forgetMissing() throws IOException {
        missing.forEach((id, path) -> LOG.warn("this broker continues without the data directory {}, last at {}", id, path));
        missing.clear();
        writeLists();
    }

    /** Returns true if directories are missing only because they were removed from {@code log.dirs}. */
    boolean areMissingRemoved() {
        return isAnyMissing() && unusable.isEmpty();
    }

    // ---- while the broker runs ----

    /** Starts retention and checkpoints, and begins to look for failures. */
    public void startPeriodicTasks(Worker worker) {
        main.startPeriodicTasks();
        for (var directory : others()) {
            directory.startPeriodicTasks(gone -> fail(directory, gone.getCause().getMessage() + " was deleted or moved"));
            new WriteProbe(directory, worker, () -> online.contains(directory), why -> fail(directory, why.toString())).start();
        }
    }

    /** Runs an action with each directory. An exception takes that directory offline, but that of the main one is thrown. */
    public void forEach(Action action) throws IOException {
        action.run(main);
        for (var directory : others()) {
            try {
                action.run(directory);
            } catch (IOException e) {
                fail(directory, e.toString());
            }
        }
    }

    void onFailure(Consumer<LogDirectory> listener) {
        whenFailed = listener;
    }

    private void fail(LogDirectory directory, String why) {
        var location = directory.storage().location();
        LOG.error("the data directory {} is offline: {}", location, why);
        online.remove(directory);
        unusable.add(location);
        missing.put(directory.directoryId(), location);
        abandon(directory);
        whenFailed.accept(directory);
    }

    /** Returns the directory with the broker's identity and its metadata. */
    public LogDirectory main() {
        return main;
    }

    /** Returns the directories that are in use, beginning with the main one. */
    public List<LogDirectory> online() {
        return List.copyOf(online);
    }

    private List<LogDirectory> others() {
        return online().subList(1, online.size());
    }

    String asConfigured(String path) {
        return survey.asConfigured(path);
    }

    /** Returns the paths of all other directories. */
    public List<String> offline() {
        return Stream.concat(unusable.stream(), missing.values().stream()).distinct().toList();
    }

    /** Returns true if a directory is offline that may have logs. */
    boolean isAnyMissing() {
        return !missing.isEmpty();
    }

    /** Returns what an administrator can do about the missing directories. */
    String advice() {
        return "Repair %s, and restart this broker. If the data is lost for good, restart it with %s"
                .formatted(String.join(" and ", missing.values()), DirectorySurvey.settingFor(missing.keySet()));
    }

    // ---- the end ----

    /** Closes all directories for a clean shutdown. One that fails is recovered by the next start. */
    public void close() throws IOException {
        for (var directory : others()) {
            try {
                directory.close();
            } catch (IOException e) {
                LOG.error("the data directory {} could not be closed: {}", directory.storage().location(), e.toString());
            }
        }
        main.close();
    }

    /** Releases all directories without writing anything. */
    public void abandon() {
        online.forEach(DataDirectories::abandon);
    }

    private static void abandon(LogDirectory directory) {
        try {
            directory.abandon();
        } catch (IOException e) {
            LOG.warn("the lock of {} could not be released: {}", directory.storage().location(), e.toString());
        }
    }
}
