package brokerfromscratch.recording;

import brokerfromscratch.recording.Recording.Run;
import brokerfromscratch.recording.Recording.Step;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Records real nodes, as far as they can be seen from outside. Its scenes have a row for each node and a column for each step so
 * far, and under each column a bar for the readings that were acknowledged since the step before.
 */
public final class Outages {
    /** The state of a node that has no trouble. */
    public static final String RUNS = "runs";
    private static final int LEFT = 8;
    private static final int WIDTH = 344;
    private static final int ROW = 58;
    private static final int TALLEST_BAR = 44;

    private final List<Column> columns = new ArrayList<>();

    private record Column(String sentence, List<String> states, long acknowledged) {}

    /**
     * @param states       of the nodes 1, 2 and so on: {@link #RUNS}, "killed", "paused", or some words for a network fault
     * @param acknowledged since the beginning
     */
    public void add(String sentence, List<String> states, long acknowledged) {
        columns.add(new Column(sentence, List.copyOf(states), acknowledged));
    }

    public Run run() {
        return new Run("", IntStream.range(0, columns.size())
            .mapToObj(last -> new Step(new UpTo(List.copyOf(columns), last), columns.get(last).sentence(), List.of(), false))
            .toList());
    }

    private record UpTo(List<Column> columns, int last) implements Scene {
        @Override
        public List<String> facts() {
            var states = columns.get(last).states();
            return IntStream.range(0, states.size()).mapToObj(row -> "node " + (row + 1) + ": " + states.get(row)).toList();
        }

        @Override
        public String svg(Scene before) {
            var now = columns.get(last);
            var top = ROW * now.states().size();
            var svg = new Markup().scene(top + TALLEST_BAR + 30, String.join(". ", facts()));
            for (int row = 0; row < now.states().size(); row++) {
                row(svg, row);
            }
            svg.add("<text class='name' x='%d' y='%d'>%d readings acknowledged</text>", LEFT, top + 18, now.acknowledged());
            var most = Math.max(1, IntStream.range(0, columns.size()).mapToLong(this::added).max().orElse(0));
            for (int column = 0; column <= last; column++) {
                var height = (int) Math.ceil(1.0 * TALLEST_BAR * added(column) / most);
                cell(svg, "promised", column, top + 26 + TALLEST_BAR - height, height);
            }
            return svg.raw("</svg>").toString();
        }

        private void row(Markup svg, int row) {
            var state = columns.get(last).states().get(row);
            svg.add("<text class='name' x='%d' y='%d'>node %d</text>", LEFT, ROW * row + 18, row + 1)
                .add("<g class='%s'><text class='role' x='76' y='%d'>%s</text></g>", state.equals(RUNS) ? "" : "fenced",
                    ROW * row + 18, state);
            for (int column = 0; column <= last; column++) {
                cell(svg, switch (columns.get(column).states().get(row)) {
                    case RUNS -> "epoch-0";
                    case "killed" -> "promised lost";
                    case "paused" -> "epoch-3 committed";
                    default -> "epoch-2 committed";
                }, column, ROW * row + 26, 24);
            }
        }

        private void cell(Markup svg, String classes, int column, int y, int height) {
            var width = WIDTH / columns.size();
            svg.add("<g class='%s'><rect class='cell' x='%d' y='%d' width='%d' height='%d' rx='3'/></g>", classes,
                LEFT + width * column, y, width - 3, height);
        }

        private long added(int column) {
            return columns.get(column).acknowledged() - (column == 0 ? 0 : columns.get(column - 1).acknowledged());
        }
    }
}
