import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;

/** The figures of a {@link Scenario}. A contestant that did not run a row has empty cells in it. */
final class ScenarioTable {
    private record Cells(String waitMs, String cpuMs) {
        static final Cells EMPTY = new Cells("", "");
    }

    private final Map<String, Map<String, Cells>> rows = new LinkedHashMap<>();       // by row and contestant

    void note(String row, String contestant, double waitMs, double cpuMs) {
        rows.computeIfAbsent(row, key -> new LinkedHashMap<>()).put(contestant, new Cells(format(waitMs), format(cpuMs)));
    }

    void print() {
        System.out.println("| ms | longest wait, Kafka | longest wait, ours | CPU, Kafka | CPU, ours |");
        System.out.println("|---|---:|---:|---:|---:|");
        rows.forEach((row, cells) -> {
            var kafka = cells.getOrDefault(Rounds.KAFKA, Cells.EMPTY);
            var ours = cells.getOrDefault(Rounds.OURS, Cells.EMPTY);
            System.out.printf("| %s | %s | %s | %s | %s |%n", row, kafka.waitMs(), ours.waitMs(), kafka.cpuMs(), ours.cpuMs());
        });
    }

    private static String format(double ms) {
        return String.format(Locale.ROOT, "%,.0f", ms);
    }
}
