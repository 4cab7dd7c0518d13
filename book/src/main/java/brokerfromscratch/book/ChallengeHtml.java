package brokerfromscratch.book;

import brokerfromscratch.playground.Challenge;
import brokerfromscratch.playground.Challenges;
import brokerfromscratch.playground.Solution;
import brokerfromscratch.recording.Markup;
import brokerfromscratch.recording.PlayerHtml;
import java.util.List;
import java.util.function.Function;

/**
 * Writes challenges in the form that {@code playground.js} reads. Without JavaScript, each is its goal and its solution.
 *
 * <pre>
 *   div.challenges
 *     div.challenge [data-start]      its id is the address of its start
 *       header   ol.hints   p.links   div.solution > figure.recording
 * </pre>
 *
 * @param toBook leads from the page to the folder of the book; null in a deck, which has no links and no addresses
 */
record ChallengeHtml(String toBook, Function<Challenge, Solution> solutions) {
    String of(List<Challenge> challenges) {
        var html = new Markup().raw("<div class='challenges'>");
        challenges.forEach(challenge -> add(html, challenge));
        return html.raw("</div>").toString();
    }

    private void add(Markup html, Challenge challenge) {
        var solution = solutions.apply(challenge);
        var number = Challenges.ALL.indexOf(challenge) + 1;
        html.add("<div class='challenge'" + (toBook == null ? "" : " id=\"challenge=" + challenge.name() + "\"")
                + " data-start='%s'>", solution.start())
            .add("<header><p class='kicker'><span>%s</span> <b>%s</b></p>", number == 0 ? "" : number + ".", challenge.title())
            .raw("<p class='goal'>" + PlayerHtml.withCode(challenge.goal()) + "</p></header><ol class='hints'>");
        challenge.hints().forEach(hint -> html.raw("<li>" + PlayerHtml.withCode(hint) + "</li>"));
        html.raw("</ol><p class='links'>");
        if (toBook != null && number > 0) {
            var next = number < Challenges.ALL.size() ? Challenges.ALL.get(number) : Challenges.FREE_PLAY;
            html.add("<a href=\"%splayground.html#challenge=%s\">Next: %s</a> ", toBook, next.name(), next.title())
                .add("<a href=\"%schapters/%s.html\">Why: chapter %s</a>", toBook, challenge.chapter(),
                    challenge.chapter().substring(0, 2));
        }
        var recording = PlayerHtml.of(solution.recording());
        html.raw("</p><div class='solution'>")
            .raw(toBook == null ? recording : Recordings.withId(recording, "solution-" + challenge.name()))
            .raw(challenge.canBeWon() ? "<p>" + PlayerHtml.withCode(challenge.lesson()) + "</p>" : "").raw("</div></div>\n");
    }
}
