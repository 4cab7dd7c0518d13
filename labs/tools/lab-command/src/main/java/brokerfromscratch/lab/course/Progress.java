package brokerfromscratch.lab.course;

import brokerfromscratch.lab.LabException;
import brokerfromscratch.lab.RecordFile;
import brokerfromscratch.lab.Repository;
import brokerfromscratch.lab.marks.OwnBrokerSource;
import brokerfromscratch.lab.pieces.Piece;
import brokerfromscratch.lab.project.Pace;
import brokerfromscratch.lab.project.ProjectRecord;
import brokerfromscratch.lab.steps.LabFile;
import com.fasterxml.jackson.annotation.JsonAnyGetter;
import com.fasterxml.jackson.annotation.JsonAnySetter;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.function.Consumer;

/**
 * The learner's progress: the file {@code .lab/progress.json} in the repository, which Git ignores. It is read before each use,
 * and each change is written immediately, so that two commands can run at the same time. A file that cannot be read is renamed,
 * and the progress is empty. This class only stores; {@link Milestones} decides what is finished.
 */
public final class Progress {
    private static final ObjectMapper MAPPER = JsonMapper.builder().enable(SerializationFeature.INDENT_OUTPUT)
        .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
        .defaultSetterInfo(JsonSetter.Value.forValueNulls(Nulls.SKIP, Nulls.SKIP)).build();

    private final Repository repository;
    private final Path file;
    private final boolean readOnly;

    /** The content of the file. */
    static final class Saved {
        public String current;
        @JsonInclude(JsonInclude.Include.NON_NULL)
        public String route;
        @JsonInclude(JsonInclude.Include.NON_NULL)
        public String pace;
        @JsonInclude(JsonInclude.Include.NON_EMPTY)
        public Set<String> finales = new TreeSet<>();       // the routes whose finale is passed
        @JsonInclude(JsonInclude.Include.NON_EMPTY)
        @JsonDeserialize(as = TreeSet.class)
        public Set<String> incidents = new TreeSet<>();     // those that were repaired
        @JsonInclude(JsonInclude.Include.NON_DEFAULT)
        public int convertedFor;                            // the release for which EarlierProgress has run
        @JsonInclude(JsonInclude.Include.NON_DEFAULT)
        public boolean hasSeenRecord;
        @JsonInclude(JsonInclude.Include.NON_EMPTY)
        @JsonDeserialize(as = TreeSet.class)
        public Set<String> carried = new TreeSet<>();       // the milestones of position.yaml that this file has, too
        public Map<String, LabProgress> labs = new TreeMap<>();
        @JsonInclude(JsonInclude.Include.NON_EMPTY)
        @JsonDeserialize(as = TreeMap.class)
        public Map<String, TaskRecord> tasks = new TreeMap<>();     // of labs 31 to 38, by id
        @JsonAnySetter
        @JsonAnyGetter
        public Map<String, Object> unknown = new TreeMap<>();       // the fields of another release
    }

    private Progress(Repository repository, boolean readOnly) {
        this.repository = repository;
        this.file = repository.progressFile();
        this.readOnly = readOnly;
    }

    public static Progress of(Repository repository) {
        return new Progress(repository, false);
    }

    /** The progress in another clone. If its file cannot be read, this is an error, and the file stays where it is. */
    public static Progress ofOther(Repository repository) {
        return new Progress(repository, true);
    }

    Repository repository() {
        return repository;
    }

    /** True as long as no lab was started or checked. */
    public boolean isNew() {
        return read().labs.isEmpty();
    }

    /** Returns true as long as the learner has neither begun a lab nor chosen a route. */
    public boolean isUndecided() {
        return isNew() && route().isEmpty();
    }

    boolean hasSolvedStep() {
        return read().labs.values().stream().anyMatch(LabProgress::hasSolvedStep);
    }

    /** The number of the lab that was started last, unless the learner has left it for another route. */
    public Optional<String> current() {
        return Optional.ofNullable(read().current);
    }

    /** The name of the route that the learner has chosen. {@link Course#route} also knows the default. */
    Optional<String> route() {
        return Optional.ofNullable(read().route);
    }

    public void routeChosen(String name) {
        change(place -> place.route = name);
    }

    /** Saves the pace here, too, because it must outlast a reset of the project. */
    public void paceChosen(Pace paceOrNull) {
        change(place -> place.pace = paceOrNull == null ? null : paceOrNull.word());
    }

    Optional<Pace> pace() {
        return Pace.of(read().pace);
    }

    /** Returns true if the small broker was going task by task when its record was last seen. */
    public boolean hasSeenRecord() {
        return read().hasSeenRecord;
    }

    public void noteRecord(ProjectRecord record) {
        if (hasSeenRecord() != record.bindsStep()) {
            change(place -> place.hasSeenRecord = record.bindsStep());
        }
    }

    Set<String> carried() {
        return read().carried;
    }

    void noteCarried(Set<String> milestones) {
        if (!carried().containsAll(milestones)) {
            change(place -> place.carried.addAll(milestones));
        }
    }

    void saveFinale(String route) {
        change(place -> place.finales.add(route));
    }

    boolean hasSavedFinale(String route) {
        return read().finales.contains(route);
    }

    public void incidentRepaired(String name) {
        change(place -> place.incidents.add(name));
    }

    public Set<String> repairedIncidents() {
        return read().incidents;
    }

    public LabProgress lab(String lab) {
        return read().labs.getOrDefault(lab, new LabProgress());
    }

    /** No progress, in the edition of the lab that is here. */
    private LabProgress none(String lab) {
        var edition = Course.of(repository).labs().stream().filter(known -> known.lab().equals(lab) && known.exists())
            .mapToInt(known -> known.file().edition()).findFirst().orElse(1);
        return new LabProgress(edition, new LabProgress());
    }

    /** Starts again in the edition of this lab that is here. A finished earlier edition is remembered. */
    public void newEdition(LabFile lab) {
        change(place -> place.labs.computeIfPresent(lab.lab(), (any, before) -> new LabProgress(lab.edition(), before)));
    }

    /**
     * Takes over the progress in a lab from another clone, which may have an earlier edition of it.
     *
     * @param replace replace the progress here; otherwise, only what was finished there is finished here, too
     */
    public void imported(LabFile lab, Progress other, boolean replace) {
        var saved = other.read();
        if (replace && lab.lab().equals(String.valueOf(OwnBrokerSource.FIRST_LAB))) {
            change(place -> {                               // these describe the files, which come with the first lab
                place.tasks = saved.tasks;
                place.convertedFor = saved.convertedFor;
                place.unknown = saved.unknown;
                place.carried = saved.carried;
                place.hasSeenRecord = saved.hasSeenRecord;
            });
        }
        var theirs = saved.labs.get(lab.lab());
        if (theirs != null) {
            var here = theirs.edition() == lab.edition() ? theirs : new LabProgress(lab.edition(), theirs);
            change(place -> {
                place.labs.merge(lab.lab(), here, (mine, imported) -> replace ? imported : mine.withFinished(imported));
                place.current = place.current == null && lab.lab().equals(saved.current) ? saved.current : place.current;
                place.route = place.route == null ? saved.route : place.route;
                place.pace = place.pace == null ? saved.pace : place.pace;
                place.finales.addAll(saved.finales);
            });
        }
    }

    /** Returns the edition of each lab in which there is progress. */
    public Map<String, Integer> editions() {
        var editions = new TreeMap<String, Integer>();
        read().labs.forEach((lab, progress) -> editions.put(lab, progress.edition()));
        return editions;
    }

    /** Makes this lab the current one. */
    public void started(String lab) {
        change(place -> {
            place.current = lab;
            var progress = place.labs.computeIfAbsent(lab, this::none);
            progress.started = progress.started == null ? now() : progress.started;
        });
    }

    /** Leaves the current lab for the one of this route that the learner began last, if there is one. */
    public void leftFor(Route route) {
        var begun = route.open(this).stream().filter(lab -> lab(lab).isOpened())
            .max(Comparator.comparing((String lab) -> lab(lab).started).thenComparing(route.labs()::indexOf));
        change(place -> place.current = begun.orElse(null));
    }

    /** Saves a change to a lab that was checked. If there is no current lab, this one becomes it. */
    void changeChecked(String lab, Consumer<LabProgress> change) {
        change(place -> {
            place.current = place.current == null ? lab : place.current;
            var progress = place.labs.computeIfAbsent(lab, this::none);
            change.accept(progress);
            var isOnlyRed = !lab.equals(place.current) && !progress.hasResults() && !progress.checked.isEmpty();
            progress.started = progress.started == null && !isOnlyRed ? now() : progress.started;
        });
    }

    /** Forgets which steps are green, after the learner's files were reset. */
    public void begunAgain(String lab) {
        change(place -> {
            place.tasks.keySet().removeIf(id -> id.startsWith(lab + "-"));
            if (lab.equals(String.valueOf(OwnBrokerSource.FIRST_LAB))) {
                place.carried.clear();
                place.hasSeenRecord = false;
            }
        });
        changeLab(lab, progress -> {
            progress.green.clear();
            progress.wereGreen.clear();
            progress.given.clear();
            progress.taken = null;
            progress.moment = false;
            progress.repeatDue = null;
            progress.finished = null;
        });
    }

    /** Saves that some steps have the finished code now, and that others are open again. */
    public void given(String lab, Set<Integer> steps, Set<Integer> open) {
        changeLab(lab, progress -> {
            progress.given.addAll(steps);
            progress.givenWithComment.addAll(steps);
            progress.green.addAll(steps);
            progress.green.removeAll(open);
        });
    }

    /** Saves that these steps have their stubs back, so that an answer to them is the learner's own. */
    void reopened(String lab, Set<Integer> steps) {
        if (!Collections.disjoint(lab(lab).given, steps)) {
            changeLab(lab, progress -> {
                progress.green.removeIf(step -> steps.contains(step) && progress.given.contains(step));
                progress.given.removeAll(steps);
            });
        }
    }

    /** Saves how many hints of a step were shown. */
    public void hintsShown(String lab, int step, int count) {
        changeLab(lab, progress -> progress.hints.merge(step, count, Math::max));
    }

    public void hintsShown(Piece task, int count) {
        changeLab(String.valueOf(task.lab()), progress -> progress.taskHints.merge(task.name(), count, Math::max));
    }

    public void solutionShown(String lab, int step) {
        changeLab(lab, progress -> progress.solutions.add(step));
    }

    void oursTaken(String lab) {
        changeLab(lab, progress -> progress.taken = true);
    }

    public TaskRecord task(Piece task) {
        return read().tasks.getOrDefault(task.id(), TaskRecord.NONE);
    }

    public void changeTasks(List<Piece> tasks, BiFunction<Piece, TaskRecord, TaskRecord> change) {
        change(place -> {
            for (var task : tasks) {
                place.tasks.put(task.id(), change.apply(task, place.tasks.getOrDefault(task.id(), TaskRecord.NONE)));
            }
            place.tasks.values().removeIf(TaskRecord.NONE::equals);
        });
    }

    private void changeLab(String lab, Consumer<LabProgress> change) {
        change(place -> change.accept(place.labs.computeIfAbsent(lab, this::none)));
    }

    void change(Consumer<Saved> change) {
        synchronized (Progress.class) {                     // lab watch saves from two threads
            var place = read();
            change.accept(place);
            write(place);
        }
    }

    private void write(Saved place) {
        try {
            RecordFile.replace(file, MAPPER.writeValueAsBytes(place));
        } catch (IOException e) {
            throw new LabException("your progress cannot be written to %s: %s".formatted(file, e), e);
        }
    }

    Saved read() {
        if (!Files.exists(file)) {
            return new Saved();
        }
        try {
            var place = MAPPER.readValue(file.toFile(), Saved.class);
            return place == null ? setAside("") : withoutUnknown(place);
        } catch (JsonProcessingException e) {
            return setAside(e.getLocation() == null ? "" : " (line " + e.getLocation().getLineNr() + ")");
        } catch (IOException e) {
            throw new LabException("your progress cannot be read from %s: %s".formatted(file, e), e);
        }
    }

    /** Somebody may have edited the file: a current lab without progress is ignored. */
    private static Saved withoutUnknown(Saved place) {
        place.labs.values().removeIf(Objects::isNull);
        place.tasks.values().removeIf(Objects::isNull);
        place.current = place.current != null && place.labs.containsKey(place.current) ? place.current : null;
        return place;
    }

    private Saved setAside(String where) {
        if (readOnly) {
            throw new LabException("the progress in %s cannot be read%s".formatted(file, where));
        }
        var aside = file.resolveSibling("progress-unreadable-" + System.currentTimeMillis() + ".json");
        try {
            RecordFile.retry(file, () -> Files.move(file, aside));
        } catch (IOException moving) {
            throw new LabException("your progress file %s cannot be read or moved aside: %s".formatted(file, moving), moving);
        }
        System.err.println("lab: .lab/progress.json could not be read" + where + ". It is kept as " + aside.getFileName()
            + ". Your progress is lost, but your code has not changed. ./lab check finds the green steps again.");
        return new Saved();
    }

    static String now() {
        return Instant.now().truncatedTo(ChronoUnit.SECONDS).toString();
    }
}
