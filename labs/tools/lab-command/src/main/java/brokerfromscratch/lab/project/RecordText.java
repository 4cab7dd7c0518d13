package brokerfromscratch.lab.project;

import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The text of {@code position.yaml}. After a merge in Git, a key can occur twice, with or without the marks of a conflict. Then
 * the later step and release count, and the passes of both sides.
 */
final class RecordText {
    private static final String HEADER =
        "# Where this project is. The lab command writes this file; commit it with your sources.\n";
    private static final Pattern ENTRY = Pattern.compile("(?m)^\\h*([\\w-]+)\\h*:\\h*[\"']?([\\w.]*)(.*)");
    private static final Pattern PASS = Pattern.compile(", (passed|green) (\\w+)");
    private static final Pattern COMMON_ANCESTOR = Pattern.compile("(?ms)^\\|{7}.*?(^={7}|\\z)");

    /** A line such as {@code 33-original: stub, passed 1x2y3z}, whose rest begins at the comma. */
    private record Entry(String key, String value, String rest) {}

    private final List<Entry> entries;

    RecordText(String text) {
        entries = ENTRY.matcher(COMMON_ANCESTOR.matcher(text).replaceAll("")).results()
            .map(found -> new Entry(found.group(1), found.group(2), found.group(3))).toList();
    }

    /** Skips each line that it can't read. */
    ProjectRecord parse() {
        var pace = valuesOf("pace").flatMap(word -> Pace.of(word).stream()).reduce((first, last) -> last);
        return new ProjectRecord(release().orElse(0), pace.orElse(null), step().orElse(null), given(),
            new Earned(passes(), milestones()));
    }

    /** A record may have no step yet, but then it still has a release. */
    boolean isDamaged() {
        return valuesOf("step").findAny().isPresent() ? step().isEmpty() : release().isEmpty();
    }

    private Optional<Integer> release() {
        return valuesOf("release").filter(value -> value.matches("\\d{1,9}")).map(Integer::valueOf).max(Integer::compare);
    }

    private Optional<Stop> step() {
        return valuesOf("step").filter(value -> value.matches("3[1-8]\\.\\d")).max(String::compareTo)
            .map(value -> new Stop(Integer.parseInt(value, 0, 2, 10), Integer.parseInt(value, 3, 4, 10)));
    }

    /** If one side of a merge got a stub and the other our answer, neither counts. The code shows which the reader has kept. */
    private Map<String, Given> given() {
        var given = new TreeMap<String, Given>();
        var disputed = new HashSet<String>();
        for (var what : Given.values()) {
            var ids = entries.stream().filter(entry -> entry.value.equalsIgnoreCase(what.name())).map(Entry::key).toList();
            ids.stream().filter(given::containsKey).forEach(disputed::add);
            ids.forEach(id -> given.put(id, what));
        }
        given.keySet().removeAll(disputed);
        return given;
    }

    private Set<Earned.Pass> passes() {
        return entries.stream().flatMap(entry -> PASS.matcher(entry.rest).results()
            .map(pass -> new Earned.Pass(entry.key, Earned.Kind.valueOf(pass.group(1).toUpperCase(Locale.ROOT)), pass.group(2))))
            .collect(Collectors.toSet());
    }

    private Set<String> milestones() {
        return entries.stream().filter(entry -> entry.key.matches("lab-3[1-8]|all-labs|exam"))
            .map(entry -> entry.key + ": " + entry.value).collect(Collectors.toSet());
    }

    private Stream<String> valuesOf(String key) {
        return entries.stream().filter(entry -> entry.key.equals(key)).map(Entry::value);
    }

    static String of(ProjectRecord record) {
        var tasks = new TreeMap<String, String>();
        record.given().forEach((id, what) -> tasks.put(id, wordFor(what)));
        record.earned().passes().stream().sorted(Comparator.comparing(Earned.Pass::kind).thenComparing(Earned.Pass::checksum))
            .forEach(pass -> tasks.put(pass.taskId(),
                tasks.getOrDefault(pass.taskId(), "unknown") + ", " + wordFor(pass.kind()) + " " + pass.checksum()));

        var text = new StringBuilder(HEADER).append("release: " + record.release() + "\n");
        Optional.ofNullable(record.pace()).ifPresent(pace -> text.append("pace: " + pace.word() + "\n"));
        Optional.ofNullable(record.step()).ifPresent(step -> text.append("step: \"" + step + "\"\n"));
        tasks.forEach((id, words) -> text.append(id + ": " + words + "\n"));
        record.earned().milestones().stream().sorted().forEach(line -> text.append(line + "\n"));
        return text.toString();
    }

    private static String wordFor(Enum<?> value) {
        return value.name().toLowerCase(Locale.ROOT);
    }
}
