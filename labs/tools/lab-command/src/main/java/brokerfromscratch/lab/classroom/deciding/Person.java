package brokerfromscratch.lab.classroom.deciding;

import brokerfromscratch.lab.classroom.platforms.Roster;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Somebody who can have marks.
 *
 * @param keys     by which the labs know them. There are several if a roster has shown that two people are one
 * @param id       from the latest roster that had one; may be empty, like {@code canvasId}
 * @param aliases  their other names in all rosters so far
 * @param teams    in the latest roster. Each lab has its own copy
 */
public record Person(List<Integer> keys, String name, String id, String canvasId, List<String> aliases, List<String> formerNames,
        List<String> teams, Standing standing) {
    private static final Pattern ADDRESS = Pattern.compile("[^\\s@]+@[^\\s@]+\\.\\p{L}[\\p{L}\\p{N}-]+");

    /** A guest has handed in under a name that no roster has had. */
    public enum Standing { ENROLLED, LEFT, GUEST }

    static Person of(int key, Roster.Row row) {
        return new Person(List.of(key), row.name(), row.id(), row.canvasId(), row.aliases(), List.of(), row.teams(),
            Standing.ENROLLED);
    }

    public int key() {
        return keys.getFirst();
    }

    public List<String> addresses() {
        return Stream.concat(aliases.stream(), Stream.of(name)).filter(ADDRESS.asMatchPredicate()).distinct().toList();
    }

    Stream<String> names() {
        return Stream.concat(Stream.of(name), formerNames.stream());
    }

    /** Returns true if their addresses or their ids in Canvas prove that two people with one name are different. */
    boolean differsFrom(Person other) {
        var haveAddresses = !addresses().isEmpty() && !other.addresses().isEmpty();
        var haveIds = !canvasId.isEmpty() && !other.canvasId.isEmpty();
        return haveIds ? !canvasId.equals(other.canvasId)
            : haveAddresses && addresses().stream().noneMatch(own -> other.addresses().stream().anyMatch(own::equalsIgnoreCase));
    }

    /** Returns this person with all that is known about another, who is the same one. */
    Person with(Person other, List<Integer> allKeys) {
        var former = Stream.concat(formerNames.stream(), other.standing == Standing.GUEST ? Stream.empty() : other.names());
        return new Person(allKeys, name, id.isEmpty() ? other.id : id, canvasId.isEmpty() ? other.canvasId : canvasId,
            Stream.concat(aliases.stream(), other.aliases.stream()).distinct().toList(),
            former.filter(each -> !each.equals(name)).distinct().toList(), teams, standing);
    }

    Person with(List<String> newAliases, List<String> newTeams, Standing newStanding) {
        return new Person(keys, name, id, canvasId, newAliases, formerNames, newTeams, newStanding);
    }
}
