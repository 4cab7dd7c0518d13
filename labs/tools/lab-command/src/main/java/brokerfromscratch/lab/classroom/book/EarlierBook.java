package brokerfromscratch.lab.classroom.book;

import brokerfromscratch.lab.classroom.common.Names;
import brokerfromscratch.lab.classroom.common.TextFiles;
import brokerfromscratch.lab.classroom.deciding.Book;
import brokerfromscratch.lab.classroom.deciding.Counting;
import brokerfromscratch.lab.classroom.deciding.LabOptions;
import brokerfromscratch.lab.classroom.deciding.LabRecord;
import brokerfromscratch.lab.classroom.deciding.Marks;
import brokerfromscratch.lab.classroom.deciding.OwnedTasks;
import brokerfromscratch.lab.classroom.deciding.People;
import brokerfromscratch.lab.classroom.deciding.Signers;
import brokerfromscratch.lab.classroom.deciding.TaskMarks;
import brokerfromscratch.lab.classroom.deciding.Version;
import brokerfromscratch.lab.classroom.platforms.Roster;
import brokerfromscratch.lab.classroom.platforms.Sheet;
import brokerfromscratch.lab.classroom.running.Grade;
import brokerfromscratch.lab.tasks.TaskResult;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Converts a grade book of schema 1 or 2. Those have files but no marks, so the marks come from the table that the book last
 * wrote. If that was edited or deleted, they are worked out by the rules of those releases.
 */
final class EarlierBook {
    static final String ROSTER = "roster.json";

    /** Those schemas keep the stray files like the files of a lab, and their grades have this in place of its name. */
    private static final String STRAYS = "";

    private final People people = new People(List.of());
    private final Map<String, Integer> keysByName = new HashMap<>();            // as the old tables show them
    private final Map<String, SortedMap<Integer, List<String>>> teams = new HashMap<>();        // by the lab's number
    private final SortedMap<String, LabOptions> options = new TreeMap<>();
    private final List<File> files = new ArrayList<>();

    record OldPerson(String shown, String name, String id, List<String> aliases, List<String> teams, List<String> formerNames) {}

    /** The file of a lab, or the roster. Schema 1 has people only in the roster. */
    record Page(int schema, List<JsonNode> grades, boolean countsTasks, String countsAfter, List<OldPerson> people,
        JsonNode export) {}

    /** @param use when it competed: {@code ALWAYS}, {@code IF_ALONE} or {@code NEVER}; empty in schema 1 */
    private record File(Grade grade, String use, String teamsOf, List<Version.Credit> credit) {
        List<Integer> people() {
            return credit.getFirst().people();
        }
    }

    EarlierBook(Path folder, Function<String, List<Integer>> stretchSteps) throws IOException {
        var roster = Files.exists(folder.resolve(ROSTER)) ? GradeBook.read(folder.resolve(ROSTER), Page.class)
            : new Page(0, null, false, null, List.of(), null);
        var isCanvas = roster.export != null && roster.export.path("kind").asText().equals("CANVAS");
        var isOfSchema1 = true;
        for (var name : GradeBook.textsIn(folder, GradeBook.WITH_GRADES).keySet()) {
            var page = GradeBook.read(folder.resolve(name), Page.class);
            var lab = name.matches("\\d.*") ? name.replace(".json", "") : STRAYS;
            var previous = files.stream().map(File::grade).filter(grade -> grade.state() != Grade.State.NOT_GRADED)
                .map(Grade::lab).max(Comparator.naturalOrder()).orElse("");
            for (var row : page.grades) {
                files.add(fileIn(row, stretchSteps));
            }
            var members = enrol(Objects.requireNonNullElse(page.people, roster.people), isCanvas);
            teams.put(lab.replaceFirst("-.*", ""), members);
            var hasResults = files.stream().anyMatch(file -> file.grade.lab().equals(lab) && file.grade.hasResults());
            options.put(lab, new LabOptions(hasResults ? Counting.fromStored(page.countsTasks) : Counting.UNDECIDED,
                OwnedTasks.fromStored(Objects.requireNonNullElse(page.countsAfter, previous)), false, members));
            isOfSchema1 &= page.schema == 1;
        }
        enrol(roster.people, isCanvas);
        if (isOfSchema1) {
            files.addAll(options.keySet().stream().flatMap(this::ofThoseAhead).toList());
        }
    }

    private static File fileIn(JsonNode row, Function<String, List<Integer>> stretchSteps) throws IOException {
        var filing = row.path("filing");
        var noted = row.path("notes").toString().replaceFirst(".*file was made for lab (\\d\\d).*|.*", "$1");
        var isHandIn = !row.path("origin").path("time").asText().isEmpty();
        ((ObjectNode) row.get("origin")).put("madeFor", isHandIn ? filing.path("madeFor").asText(noted) : "");
        if (!row.hasNonNull("stretch")) {
            ((ObjectNode) row).set("stretch", TextFiles.JSON.valueToTree(stretchSteps.apply(row.path("lab").asText())));
        }
        var grade = TextFiles.JSON.treeToValue(row, Grade.class);
        return new File(grade, filing.path("use").asText(), filing.path("teamsOf").asText(grade.labNumber()), new ArrayList<>());
    }

    /** Returns everybody's teams, even if they have none. */
    private SortedMap<Integer, List<String>> enrol(List<OldPerson> listed, boolean isCanvas) {
        var rows = listed.stream().map(old -> new Roster.Row(old.name, old.id, isCanvas ? old.id : "", "",
            Stream.concat(old.aliases.stream(), Stream.ofNullable(old.formerNames).flatMap(List::stream)).toList(), old.teams,
            List.of(old.shown))).toList();
        var members = new TreeMap<Integer, List<String>>();
        people.enrol(rows, true).forEach((row, key) -> {
            keysByName.put(row.cells().getFirst(), key);
            members.put(key, row.teams());
        });
        return members;
    }

    /** Schema 1 also counted the tasks of those who had got further than the others in one folder. */
    private Stream<File> ofThoseAhead(String lab) {
        var own = files.stream().map(File::grade).filter(grade -> grade.lab().equals(lab)).map(Grade::origin).toList();
        return files.stream().map(File::grade).filter(grade -> options.get(lab).counting() == Counting.TASKS
                && !grade.tasks().isEmpty() && grade.lab().compareTo(lab) > 0
                && own.stream().anyMatch(each -> each.place().equals(grade.origin().place()))
                && own.stream().noneMatch(each -> each.name().equals(grade.origin().name())))
            .map(grade -> new File(grade.withTasks(lab, grade.tasks().stream().filter(task -> task.lab().compareTo(lab) < 0)
                .toList()), "", lab.substring(0, 2), new ArrayList<>()));
    }

    Book converted(Path out) throws IOException {
        var signers = new Signers(people, files.stream().map(File::grade).toList());
        for (var file : files) {
            var members = teams.getOrDefault(file.teamsOf, teams.get(file.grade.labNumber()));
            file.credit.add(signers.of(file.grade, List.copyOf(members.keySet()), members));
        }
        people.all().forEach(person -> keysByName.putIfAbsent(person.name(), person.key()));
        var totals = totalsIn(out);
        var labs = new TreeMap<String, LabRecord>();
        options.keySet().forEach(lab -> labs.put(lab, record(lab, labs.size() + 1, totals)));
        var strays = labs.containsKey(STRAYS) ? labs.remove(STRAYS).versions() : List.<Version>of();
        return new Book(people.all(), labs, strays, List.of(), List.of());
    }

    /** Returns the table if it's as {@code grade} has written it. */
    private static Optional<Sheet> totalsIn(Path out) throws IOException {
        var table = out.resolve("totals.csv");
        var written = out.resolve(GradeBook.FOLDER).resolve("written.json");
        if (!Files.exists(table) || !Files.exists(written)) {
            return Optional.empty();
        }
        var text = new String(Files.readAllBytes(table), StandardCharsets.UTF_8);
        return Sheet.in(text.replace("\ufeff", "")).filter(_ -> TextFiles.hash(text).equals(hashIn(written)));
    }

    private static String hashIn(Path written) {
        try {
            return TextFiles.JSON.readTree(written.toFile()).path("files").path("totals.csv").asText();
        } catch (IOException damaged) {
            return "";
        }
    }

    private LabRecord record(String lab, int position, Optional<Sheet> totals) {
        var own = files.stream().filter(file -> file.grade.lab().equals(lab)).toList();
        var versions = new ArrayList<>(own.stream().map(file -> new Version(file.grade, file.credit.getFirst(), 0, false))
            .toList());
        var marks = new TreeMap<Integer, Grade>();
        own.stream().flatMap(file -> file.people().stream()).distinct()
            .forEach(person -> markOf(person, own).ifPresent(grade -> marks.put(person, grade)));
        totals.filter(sheet -> sheet.header().contains(lab)).ifPresent(sheet -> follow(sheet, lab, own, marks));
        var positions = new TreeMap<Integer, Integer>();
        marks.forEach((person, grade) -> positions.put(person, IntStream.range(0, own.size()).filter(i -> grade.isForItsLab()
            && own.get(i).grade == grade && own.get(i).people().contains(person)).findFirst().orElseGet(() -> {
                versions.add(new Version(grade, Version.Credit.of(List.of(person)), 0, true));
                return versions.size() - 1;
            })));
        options.get(lab).teams().values().removeIf(List::isEmpty);
        return new LabRecord(LabRecord.SCHEMA, lab, position, options.get(lab), versions, positions, List.of(), List.of());
    }

    /** Names are matched by other rules today. Where that shows, a person gets the file that has the table's points. */
    private void follow(Sheet totals, String lab, List<File> own, Map<Integer, Grade> marks) {
        var shown = new HashMap<Integer, Grade>();
        for (var row : totals.rows().subList(1, totals.rows().size())) {
            var name = row.getFirst().replaceFirst("^'(?=[=+@-])", "");
            var points = Sheet.at(row, totals.header().indexOf(lab));
            if (!points.isEmpty()) {
                var person = keysByName.computeIfAbsent(name, _ -> people.addGuest(name, "").key());
                var byName = own.stream().sorted(Comparator.comparing(file -> !file.people().contains(person)))
                    .filter(file -> file.people().contains(person) || Names.plainWords(name).stream().anyMatch(
                        Names.plain(file.grade.origin().name() + file.grade.origin().signed())::contains)).map(File::grade);
                Stream.concat(Stream.ofNullable(marks.get(person)), byName).filter(grade -> pointsOf(grade).equals(points))
                    .findFirst().or(() -> Optional.ofNullable(marks.get(person))).ifPresent(grade -> shown.put(person, grade));
            }
        }
        marks.values().removeIf(grade -> !pointsOf(grade).isEmpty());
        marks.putAll(shown);
    }

    private String pointsOf(Grade grade) {
        return counting(grade).total().map(score -> String.valueOf(score.points())).orElse("");
    }

    private Grade counting(Grade saved) {
        return TaskMarks.of(saved, options.get(saved.lab()));
    }

    private Optional<Grade> markOf(int person, List<File> ofLab) {
        var own = ofLab.stream().filter(file -> file.people().contains(person)).toList();
        var isAlone = own.stream().noneMatch(file -> file.grade.isForItsLab() && !file.grade.isRejected());
        return own.stream().filter(file -> !file.use.equals("NEVER") && (isAlone || !file.use.equals("IF_ALONE")))
            .flatMap(file -> earned(person, file).map(grade -> Map.entry(grade, new Version(counting(grade),
                file.credit.getFirst(), 0, false))).stream())
            .max(Map.Entry.comparingByValue(Marks.BY_MERIT)).map(Map.Entry::getKey);
    }

    /** In schema 2, nobody earned what a partner had already handed in without them. */
    private Optional<Grade> earned(int person, File file) {
        var grade = file.grade;
        if (file.use.isEmpty()) {
            return Optional.of(grade);
        } else if (!grade.isForItsLab() && !grade.isLater() && counting(grade).rank() == 0) {
            return Optional.empty();
        } else if (!counting(grade).countsTasks()) {
            return Optional.of(grade).filter(_ -> !file.use.equals("ALWAYS")
                || !wasBrought(person, file, other -> other.lab().equals(grade.lab()) && other.rank() > 0));
        }
        var tasks = grade.tasks().stream().map(task -> !task.isSolved() || !wasBrought(person, task) ? task
            : new TaskResult(task.id(), task.step(), task.method(), TaskResult.State.OPEN, "a partner had already handed it in"))
            .toList();
        return Optional.of(tasks.equals(grade.tasks()) ? grade : grade.withTasks(grade.lab(), tasks));
    }

    private boolean wasBrought(int person, TaskResult task) {
        Predicate<Grade> solves = grade -> grade.tasks().stream()
            .anyMatch(each -> each.isSolved() && each.id().equals(task.id()));
        var first = files.stream().filter(file -> file.people().contains(person) && solves.test(file.grade))
            .min(Comparator.comparing((File file) -> file.grade.week()).thenComparingInt(file -> file.people().size())
                .thenComparing(file -> file.grade.origin().time())).orElseThrow();
        return wasBrought(person, first, solves);
    }

    private boolean wasBrought(int person, File joint, Predicate<Grade> hasWork) {
        Predicate<File> isEarlier = file -> file.grade.week().equals(joint.grade.week())
            && file.grade.origin().time().compareTo(joint.grade.origin().time()) < 0;
        Predicate<File> isOfEarlierWeek = file -> file.grade.week().compareTo(joint.grade.week()) < 0;
        Predicate<File> wasMadeApart = isEarlier.and(theirs -> files.stream().anyMatch(isEarlier.and(own ->
            own.people().contains(person) && Collections.disjoint(own.people(), theirs.people()))));
        return joint.people().size() > 1 && files.stream().filter(theirs -> !theirs.people().contains(person)
                && !Collections.disjoint(theirs.people(), joint.people()) && hasWork.test(theirs.grade))
            .anyMatch(isOfEarlierWeek.or(wasMadeApart));
    }
}
