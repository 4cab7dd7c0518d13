package brokerfromscratch.lab.pieces;

import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * A task of the small broker as its chapter poses it: the box "Your turn", and the two folds after it. All texts are AsciiDoc.
 *
 * @param name   of the task's piece
 * @param blocks the box's paragraphs, lists, listings and pictures, with the line {@code piece::NAME[]} for the stub
 */
public record TaskBox(String name, int step, String title, List<String> blocks, String hint, String answer) {
    private static final String FOLD = ".*?^====\\n(.*?)^====$";
    private static final Pattern BOX =
        Pattern.compile("(?ms)^\\[\\.your-turn#task-([\\w-]+)]\\n\\.(.*?)\\n\\*{4}\\n(.*?)^\\*{4}$" + FOLD + FOLD);
    /** A blank line ends a block, except in a listing. */
    private static final Pattern BLOCK = Pattern.compile("(?m)(?:^----\\n(?s:.*?)^----\\n|^.+\\n)+");
    private static final Pattern HOW_TO_TEST = Pattern.compile("(?:(?:Test|Check) your answer with )?`\\./lab check .*");
    private static final Pattern STEP = Pattern.compile("(?m)^== Step (\\d+)");

    /** Returns the tasks of a chapter, in its order. The text must be without its generated lines. */
    public static List<TaskBox> allIn(String chapter) {
        return BOX.matcher(chapter).results().map(box -> new TaskBox(box.group(1), stepAt(chapter, box.start()), box.group(2),
            BLOCK.matcher(box.group(3)).results().map(MatchResult::group).toList(), box.group(4), box.group(5))).toList();
    }

    /** Returns the goal, which is the paragraph before the list of requirements, and all blocks after it. */
    public List<String> afterStory() {
        var list = IntStream.range(1, blocks.size()).filter(index -> blocks.get(index).startsWith("* ")).findFirst().orElse(1);
        return blocks.subList(list - 1, blocks.size());
    }

    public static boolean isStub(String block) {
        return block.startsWith("piece::");
    }

    /** Cuts a paragraph off where it says how to test, for a slide or a screen that says so itself. */
    public static String withoutCommand(String block) {
        return HOW_TO_TEST.matcher(block).replaceAll("");
    }

    private static int stepAt(String chapter, int position) {
        return STEP.matcher(chapter).region(0, position).results().mapToInt(step -> Integer.parseInt(step.group(1))).max()
            .orElseThrow(() -> new IllegalArgumentException("a task must come after a heading `== Step N:`"));
    }
}
