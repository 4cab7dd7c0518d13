package brokerfromscratch.book;

import brokerfromscratch.lab.pieces.JavaFile;
import brokerfromscratch.lab.pieces.Pieces;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Some methods of one class of the small broker, as {@code lab start} gives them to the reader. A task is always a stub here.
 *
 * @param names a constructor has the name of its class
 */
record GivenMethods(String type, List<String> names, int lab, int step) {
    private static final int WHOLE_LAB = Integer.MAX_VALUE;

    /** Reads the attributes of a {@code program::} macro. */
    static GivenMethods of(String type, Map<String, ?> attributes) {
        return new GivenMethods(type, List.of(attributes.get("method").toString().split("\\+")), number("lab", attributes),
            attributes.containsKey("step") ? number("step", attributes) : WHOLE_LAB);
    }

    private static int number(String name, Map<String, ?> attributes) {
        var text = String.valueOf(attributes.get(name));
        if (!text.matches("\\d+")) {
            throw new IllegalArgumentException("this listing needs a number in " + name + "=");
        }
        return Integer.parseInt(text);
    }

    String title() {
        return "`%s.java`, %s".formatted(type, when());
    }

    List<String> linesIn(Pieces pieces) {
        if (step != WHOLE_LAB && pieces.of(lab, step).isEmpty()) {
            throw new IllegalArgumentException("lab %d has no step %d".formatted(lab, step));
        }
        var file = pieces.withStubs().programAfter(lab, step).getOrDefault(JavaFile.PACKAGE + "/" + type + ".java", "");
        return names.stream().map(name -> method(name, file.lines().toList())).collect(Collectors.joining("\n\n"))
            .lines().toList();
    }

    private String method(String name, List<String> code) {
        var found = Declaration.allIn(code).stream()
            .filter(member -> member.kind() != Declaration.Kind.FIELD && member.name().equals(name)).findFirst()
            .orElseThrow(() -> new IllegalArgumentException("%s, %s has no method %s".formatted(when(), type, name)));
        return String.join("\n", code.subList(found.start(), found.end())).stripIndent();
    }

    private String when() {
        return step == WHOLE_LAB ? "after lab " + lab : "in step %d of lab %d".formatted(step, lab);
    }
}
