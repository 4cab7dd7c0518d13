package brokerfromscratch.recording;

import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Makes one SVG file that plays a recording in a loop, for a README. A picture there cannot run scripts, so each step is a
 * layer that a style sheet shows in its turn. With reduced motion, only the last one is shown.
 */
public final class MovingPicture {
    private static final int MOVE_MS = 600;
    private static final int LETTERS_IN_A_LINE = 30;
    private static final int LEAST_HEIGHT = 260;           // for the title and a long sentence
    private static final Pattern PART = Pattern.compile(
        "<g data-key='([^']*)' class='([^']*)' transform='translate\\((\\S+) (\\S+)\\)' data-from='(\\S+) (\\S+)'");

    private MovingPicture() {}

    /** Returns the text of the file. The scenes are 360 units wide. Questions are left out, because nobody can answer them. */
    public static String of(String title, Recording.Run withQuestions) {
        var steps = withQuestions.steps().stream().filter(step -> !step.isQuestion()).toList();
        var run = new Recording.Run("", steps);
        var height = Math.max(LEAST_HEIGHT, heightOf(run.svg(0)) + 28);
        var totalMs = steps.stream().mapToInt(MovingPicture::durationMs).sum();
        var rules = new StringBuilder();
        var layers = new StringBuilder();
        for (int step = 0, startMs = 0; step < steps.size(); startMs += durationMs(steps.get(step++))) {
            var start = percent(startMs, totalMs);
            rules.append("@keyframes show%d { 0%% { opacity: 0 } %s { opacity: 1 } %s { opacity: 0 } }\n"
                .formatted(step, start, percent(startMs + durationMs(steps.get(step)), totalMs)));
            rules.append("@keyframes move%d { 0%%, %s { transform: var(--from) } %s, 100%% { transform: var(--to) } }\n"
                .formatted(step, start, percent(startMs + MOVE_MS, totalMs)));
            layers.append("<g class='step' style='animation-name: show%d'>%s%s</g>\n"
                .formatted(step, picture(run, step), lines(steps.get(step).sentence(), "words", height * 2 / 5)));
        }
        return """
            <svg xmlns='http://www.w3.org/2000/svg' class='scene' viewBox='-16 -14 720 %6$d' width='720' height='%6$d'>
            <!-- Generated from a run of the code. -->
            <style>
            svg { color-scheme: light dark; --pic-text: system-ui, sans-serif; --pic-warm: light-dark(#93500b, #e0a458);
              --pic-ink: light-dark(#24282c, #d9dcdf); --pic-line: light-dark(#5d646b, #9ca4ac);
              --pic-accent: light-dark(#0b6470, #6cc3cd); }
            %s.page { fill: light-dark(#f4f4ef, #16191c); }
            .scene .words { font-size: 17px; }
            .scene .title, .scene tspan { font-weight: bold; fill: var(--pic-accent); }
            .step { opacity: 0; animation: %dms step-end infinite; }
            .step:last-child { opacity: 1; }
            .step [style] { animation: %2$dms ease-in-out infinite; }
            @media (prefers-reduced-motion: reduce) { g { animation: none !important; } }
            %s</style>
            <rect class='page' x='-16' y='-14' width='720' height='%6$d' rx='12'/>
            %s
            %s</svg>
            """.formatted(PlayerHtml.file("scene.css").replaceAll("(?s)/\\*.*?\\*/", ""), totalMs, rules,
            lines(title, "words title", 24), layers, height);
    }

    private static int heightOf(String svg) {
        return Integer.parseInt(svg.replaceFirst("(?s).*?viewBox='0 0 \\d+ (\\d+)'.*", "$1"));
    }

    private static int durationMs(Recording.Step step) {
        return 700 + 28 * step.sentence().length();
    }

    private static String percent(int ms, int totalMs) {
        return ms * 1000L / totalMs / 10.0 + "%";
    }

    /** Returns the content of a step's picture, in which each new part comes from where the picture says. */
    private static String picture(Recording.Run run, int step) {
        var before = run.svg(Math.max(0, step - 1));
        return PART.matcher(run.svg(step)).replaceAll(part -> before.contains("data-key='" + part.group(1) + "'") ? "$0"
                : "$0 style='animation-name: move" + step + "; --from: translate($5px, $6px); --to: translate($3px, $4px)'")
            .replaceAll("</?svg[^>]*>| data-(key|from)='[^']*'", "");
    }

    private static String lines(String sentence, String classes, int top) {
        var lines = Pattern.compile("\\S.{0," + LETTERS_IN_A_LINE + "}(?= |$)").matcher(sentence).results().toList();
        return IntStream.range(0, lines.size()).mapToObj(line -> "<text class='%s' x='384' y='%d'>%s</text>"
                .formatted(classes, top + 25 * line, PlayerHtml.withCode(lines.get(line).group()).replace("code>", "tspan>")))
            .collect(Collectors.joining());
    }
}
