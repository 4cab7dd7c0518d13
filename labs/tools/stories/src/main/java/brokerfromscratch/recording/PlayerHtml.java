package brokerfromscratch.recording;

import brokerfromscratch.recording.Recording.Run;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;

/**
 * Writes a recording in the form that {@code player.js} reads. Without JavaScript, the same HTML is a strip of stills.
 *
 * <pre>
 *   figure.recording [data-fork] [data-start]
 *     figcaption
 *     div.run [data-rule]                   for each rule
 *       ol > li [.still]                    for each step
 *         svg  p                            the picture and the sentence
 *         [ul > li [data-right] > b  span]  each choice of a question, and its explanation
 * </pre>
 */
public final class PlayerHtml {
    /** The files that a page needs for the player. */
    public static final List<String> FILES = List.of("player.js", "player.css", "scene.css");

    private PlayerHtml() {}

    /** Returns the content of one of the {@link #FILES}. */
    public static String file(String name) {
        try (var in = PlayerHtml.class.getResourceAsStream(name)) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public static String of(Recording recording) {
        return of(recording, 0);
    }

    /** @param start the step that the player shows first */
    public static String of(Recording recording, int start) {
        var html = new Markup().add("<figure class='recording' data-fork='%d' data-start='%d'><figcaption>%s</figcaption>\n",
            recording.fork(), start, recording.title());
        for (var run : recording.runs()) {
            html.add("<div class='run' data-rule='%s'><ol>\n", run.rule());
            for (int step = 0; step < run.steps().size(); step++) {
                step(html, run, step, recording.stills(run).contains(step));
            }
            html.raw("</ol></div>\n");
        }
        return html.raw("</figure>").toString();
    }

    private static void step(Markup html, Run run, int index, boolean isStill) {
        var step = run.steps().get(index);
        html.raw(isStill ? "<li class='still'>" : "<li>").raw(run.svg(index))
            .add("<p data-step='%d'>", index + 1).raw(withCode(step.sentence()) + "</p>");
        if (step.isQuestion()) {
            html.raw("<ul>");
            for (var choice : step.choices()) {
                html.raw(choice.isRight() ? "<li data-right>" : "<li>").add("<b>%s</b> ", choice.text())
                    .raw("<span>" + withCode(choice.why()) + "</span></li>");
            }
            html.raw("</ul>");
        }
        html.raw("</li>\n");
    }

    /** Returns the HTML of plain text with names between backticks. */
    public static String withCode(String sentence) {
        return new Markup().add("%s", sentence).toString().replaceAll("`(.*?)`", "<code>$1</code>");
    }
}
