package brokerfromscratch.lab.demo;

import brokerfromscratch.lab.Terminal;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Draws numbers as bars. The longest bar has {@link #WIDTH} characters, and each number above zero has at least one. */
record BarChart(boolean blocks) {
    private static final int WIDTH = 40;

    /** Returns a line for each entry, in the same order: {@code the  ######## 1,234}. */
    List<String> draw(List<Map.Entry<String, Integer>> entries) {
        var most = entries.stream().mapToInt(Map.Entry::getValue).max().orElse(0);
        var nameWidth = entries.stream().mapToInt(e -> e.getKey().length()).max().orElse(0);
        var lines = new ArrayList<String>();
        for (var entry : entries) {
            var name = entry.getKey() + " ".repeat(nameWidth - entry.getKey().length());
            lines.add(String.format(Locale.ROOT, "%s  %s %,d", name, bar(entry.getValue(), most), entry.getValue()));
        }
        return lines;
    }

    private String bar(int value, int most) {
        var length = value <= 0 ? 0 : Math.max(1, Math.round((float) value * WIDTH / most));
        return String.valueOf(blocks ? Terminal.BLOCK : '#').repeat(length);
    }
}
