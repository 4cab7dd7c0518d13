package brokerfromscratch.book;

import brokerfromscratch.book.Deck.Slide;
import brokerfromscratch.lab.EditorText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalTime;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.error.YAMLException;

/**
 * A half day or a day, from {@code slides/workshops/NAME.yaml}: the source of its deck and of its timetable. It only names
 * slides, so their minutes come from their notes and from the labs.
 *
 * @param minutes  the length of the day without lunch. At least a tenth of it should be spare
 * @param lessons  what the last slide asks the room to remember
 * @param warnings about faults that a change to our slides can cause, and that therefore don't stop an instructor's deck
 */
record Workshop(String name, String title, String kind, int minutes, List<Part> parts, String farewell, List<String> lessons,
        List<Cut> cuts, List<String> warnings) {
    static final LocalTime START = LocalTime.of(9, 0);
    static final int WELCOME_MINUTES = 4;
    static final int PLAN_MINUTES = 1;
    static final int END_MINUTES = 3;

    private static final String LUNCH = "Lunch";

    /** @param minutes the first part includes the welcome and the plan, and the last one the end */
    record Part(String title, int minutes, List<Slide> slides) {
        boolean isBreak() {
            return slides.isEmpty();
        }

        Part plus(int more) {
            return new Part(title, minutes + more, slides);
        }

        int work() {
            return slides.stream().mapToInt(Slide::work).sum();
        }
    }

    /** The slides to skip if the class is so many minutes late. */
    record Cut(int minutesLate, List<Slide> slides) {}

    static List<String> names(Path root) throws IOException {
        try (var files = Files.list(root.resolve("slides/workshops"))) {
            return files.map(file -> file.getFileName().toString()).filter(file -> file.endsWith(".yaml")).sorted()
                .map(file -> file.replaceFirst("\\.yaml$", "")).toList();
        }
    }

    /** Returns all workshops that can be read. */
    static List<Workshop> all(Path root, Problems problems) throws IOException {
        return names(root).stream().flatMap(name -> read(root, name, problems).stream()).toList();
    }

    /** @param problems gets the workshop's warnings, or the reason why there is no workshop */
    static Optional<Workshop> read(Path root, String name, Problems problems) {
        var file = "slides/workshops/" + name + ".yaml";
        try {
            var workshop = of(name, EditorText.decoded(Files.readAllBytes(root.resolve(file))), SlideFinder.read(root));
            workshop.warnings.forEach(warning -> problems.add(file, warning));
            return Optional.of(workshop);
        } catch (IOException e) {
            problems.add(file, "it cannot be read: " + e);
        } catch (IllegalArgumentException | YAMLException e) {
            problems.add(file, e.getMessage().replaceAll("\\s+", " "));
        }
        return Optional.empty();
    }

    /** @throws IllegalArgumentException if a field is wrong, or a slide has never existed */
    static Workshop of(String name, String text, SlideFinder finder) throws IOException {
        Object yaml = new Yaml().load(text);
        var warnings = new ArrayList<String>();
        var shown = new HashSet<Slide>();
        var parts = new ArrayList<Part>();
        for (Object entry : field(yaml, "parts", List.class)) {
            parts.add(part(entry, finder, shown, warnings));
        }
        var workshop = new Workshop(name, field(yaml, "title", String.class), field(yaml, "kind", String.class),
            field(yaml, "minutes", Integer.class), framed(parts), field(yaml, "farewell", String.class), strings(yaml, "lessons"),
            cuts(yaml, finder, warnings), warnings);
        if (workshop.spare() * 10 < workshop.minutes) {
            warnings.add("the parts take %d of %d minutes, but a tenth should be spare"
                .formatted(workshop.minutes - workshop.spare(), workshop.minutes));
        }
        return workshop;
    }

    List<Slide> slides() {
        return parts.stream().flatMap(part -> part.slides.stream()).toList();
    }

    /** Returns the time at which a part begins, to the nearest five minutes. The index after the last part gives the end. */
    LocalTime startOf(int index) {
        return START.plusMinutes(roundedMinutesBefore(index));
    }

    /** Returns the minutes between a part's rounded times, or its own if it is so short that both times are the same. */
    int roundedMinutesOf(int index) {
        var between = roundedMinutesBefore(index + 1) - roundedMinutesBefore(index);
        return between == 0 ? parts.get(index).minutes : between;
    }

    /** Returns the minutes from the rounded end of the last part to the end of the day. */
    int roundedSpare() {
        return spare() + minutesBefore(parts.size()) - roundedMinutesBefore(parts.size());
    }

    /** Rounds the sum and not each part, so that the errors don't add up. */
    private int roundedMinutesBefore(int index) {
        return Math.round(minutesBefore(index) / 5f) * 5;
    }

    private int minutesBefore(int index) {
        return parts.stream().limit(index).mapToInt(Part::minutes).sum();
    }

    int spare() {
        return minutes - parts.stream().filter(part -> !part.title.equals(LUNCH)).mapToInt(Part::minutes).sum();
    }

    /** Adds the welcome, the plan and the end. If a part's slides were all skipped, it goes, as does a break at either end. */
    private static List<Part> framed(List<Part> listed) {
        var withSlides = listed.stream().filter(part -> !part.isBreak()).toList();
        if (withSlides.isEmpty()) {
            throw new IllegalArgumentException("no part has any slides");
        }
        var parts = new ArrayList<>(
            listed.subList(listed.indexOf(withSlides.get(0)), listed.indexOf(withSlides.get(withSlides.size() - 1)) + 1));
        parts.removeIf(part -> part.isBreak() && part.minutes == 0);
        parts.set(0, parts.get(0).plus(WELCOME_MINUTES + PLAN_MINUTES));
        parts.set(parts.size() - 1, parts.get(parts.size() - 1).plus(END_MINUTES));
        return parts;
    }

    private static Part part(Object yaml, SlideFinder finder, Set<Slide> shown, List<String> warnings) throws IOException {
        if (yaml instanceof Map<?, ?> map && (map.containsKey("break") || map.containsKey("lunch"))) {
            var isLunch = map.containsKey("lunch");
            return new Part(isLunch ? LUNCH : "Break", field(yaml, isLunch ? "lunch" : "break", Integer.class), List.of());
        }
        var slides = new ArrayList<Slide>();
        for (var range : strings(yaml, "slides")) {
            for (var slide : finder.find(range, warnings)) {
                if (shown.add(slide)) {
                    slides.add(slide);
                } else {
                    warnings.add("`" + slide.deck().number() + " " + slide.id() + "` is named twice, and shown only once");
                }
            }
        }
        var minutes = slides.stream().mapToInt(slide -> slide.minutes() + slide.work()).sum();
        return new Part(field(yaml, "title", String.class), minutes, slides);
    }

    private static List<Cut> cuts(Object yaml, SlideFinder finder, List<String> warnings) throws IOException {
        var cuts = new ArrayList<Cut>();
        if (yaml instanceof Map<?, ?> map && map.containsKey("cuts")) {
            for (Object entry : field(yaml, "cuts", List.class)) {
                var slides = new ArrayList<Slide>();
                for (var range : strings(entry, "skip")) {
                    slides.addAll(finder.find(range, warnings));
                }
                cuts.add(new Cut(field(entry, "late", Integer.class), slides));
            }
        }
        return cuts;
    }

    private static List<String> strings(Object yaml, String key) {
        List<?> values = field(yaml, key, List.class);
        return values.stream().map(String::valueOf).toList();
    }

    private static <T> T field(Object yaml, String key, Class<T> type) {
        if (yaml instanceof Map<?, ?> map && type.isInstance(map.get(key))) {
            return type.cast(map.get(key));
        }
        throw new IllegalArgumentException("`" + key + ":` is missing, or is no " + type.getSimpleName());
    }
}
