package brokerfromscratch.lab.classroom.deciding;

import brokerfromscratch.lab.classroom.common.Names;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Finds people by the keys of their names. */
final class NameIndex {
    private final Map<List<String>, List<Person>> byKey = new HashMap<>();

    void add(Person person) {
        put("exact", Stream.of(Names.exact(person.name())), person);
        put("plain", Stream.of(Names.plain(person.name())), person);
        put("turned", Names.turned(person.name()).stream(), person);
        put("alias", person.aliases().stream().flatMap(alias -> Stream.of(alias, alias.replaceFirst("@.*", "")))
            .map(Names::plain), person);
        put("former", person.formerNames().stream()
            .flatMap(name -> Stream.concat(Stream.of(Names.plain(name)), Names.turned(name).stream())), person);
        put("word", Names.plainWords(person.name()).stream(), person);
        put("id", Stream.of(Names.plain(person.id())), person);
        put("canvas", Stream.of(person.canvasId()), person);
        var name = person.name();
        var keys = Stream.concat(Stream.of(name), Names.turned(name).stream()).map(Names::bare).toList();
        put("bare", Stream.concat(keys.stream(), person.aliases().stream().map(Names::bare)), person);
        if (!Names.bare(name).equals(Names.plain(name))) {
            put("lookalike", keys.stream(), person);
        }
        put("word", Names.plainWords(name).stream().map(Names::bare), person);
    }

    private void put(String kind, Stream<String> keys, Person person) {
        keys.filter(key -> !key.isEmpty()).distinct().filter(key -> !get(kind, key).contains(person))
            .forEach(key -> byKey.computeIfAbsent(List.of(kind, key), any -> new ArrayList<>()).add(person));
    }

    List<Person> get(String kind, String key) {
        return byKey.getOrDefault(List.of(kind, key), List.of());
    }

    List<Person> named(String name) {
        var exact = get("exact", Names.exact(name));
        return exact.isEmpty() ? firstOf(name, "plain", "alias", "turned", "id", "former") : exact;
    }

    /** Returns those whose names have all words of this one, which may be only a first name. */
    List<Person> partlyNamed(String name) {
        var words = Names.plainWords(name);
        return get("word", words.get(0)).stream()
            .filter(person -> words.stream().allMatch(word -> get("word", word).contains(person))).toList();
    }

    List<Person> namedInCanvas(String name) {
        return firstOf(name, "turned", "plain", "alias", "former");
    }

    /** Adds those who would type their name like this on an English keyboard, unless an alias has settled whose name it is. */
    private List<Person> withLookalikes(List<Person> found, String name) {
        var all = Stream.concat(found.stream(), get("lookalike", Names.plain(name)).stream()).distinct().toList();
        var withAlias = all.stream().filter(person -> person.aliases().contains(name)).toList();
        return all.equals(found) || withAlias.isEmpty() ? all : withAlias;
    }

    /** A missing stroke is as likely as a missing accent, so only the exact spelling wins against a lookalike. */
    private List<Person> firstOf(String name, String... kinds) {
        var key = Names.plain(name);
        return Stream.of(kinds).map(kind -> get(kind, key)).filter(found -> !found.isEmpty()).findFirst()
            .map(found -> found.stream().anyMatch(person -> Names.isSpelledAs(person.name(), name)) ? found
                : withLookalikes(found, name))
            .orElseGet(() -> get("bare", Names.bare(name)));
    }
}
