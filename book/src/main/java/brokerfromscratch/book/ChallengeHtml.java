package brokerfromscratch.book;

import brokerfromscratch.playground.Challenges;
import brokerfromscratch.playground.game.Challenge;
import brokerfromscratch.playground.game.Series.Term;
import brokerfromscratch.playground.game.Solution;
import brokerfromscratch.recording.Markup;
import brokerfromscratch.recording.PlayerHtml;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;

/**
 * Writes challenges in the form that {@code playground.js} reads. Without JavaScript, each is its goal and its solution.
 *
 * <pre>
 *   div.challenges
 *     div [data-first-of]                                       before a complete series; a link to it opens that board
 *     div.challenge [data-start] [data-name] [data-series]      its id is the address of its start
 *       header   ol.hints   dl.legend   p.links   div.solution > figure.recording
 * </pre>
 *
 * @param toBook leads from the page to the folder of the book; null in a deck, which has no links and no addresses
 */
record ChallengeHtml(String toBook, Function<Challenge, Solution> solutions) {
    String of(List<Challenge> challenges) {
        var html = new Markup().raw("<div class='challenges'>");
        for (var challenge : challenges) {
            var series = Challenges.seriesOf(challenge);
            if (challenges.containsAll(series.challenges()) && challenge == series.challenges().get(0)) {
                html.add("<div id=\"%s\" data-first-of='%s'></div>", series.title().toLowerCase(Locale.ROOT), series.title());
            }
            add(html, challenge);
        }
        return html.raw("</div>").toString();
    }

    private void add(Markup html, Challenge challenge) {
        var solution = solutions.apply(challenge);
        var series = Challenges.seriesOf(challenge);
        var number = challenge.hasGoal() ? series.challenges().indexOf(challenge) + 1 : 0;
        var id = toBook == null ? "" : " id=\"challenge=" + challenge.name() + "\"";
        html.raw("<div class='challenge'" + id)
            .add(" data-name='%s' data-series='%s' data-start='%s'>", challenge.name(), series.title(), solution.start())
            .add("<header><p class='kicker'><span>%s</span> <b>%s</b></p>", number == 0 ? "" : number + ".", challenge.title())
            .raw("<p class='goal'>" + PlayerHtml.withCode(challenge.goal()) + "</p></header><ol class='hints'>");
        challenge.hints().forEach(hint -> html.raw("<li>" + PlayerHtml.withCode(hint) + "</li>"));
        html.raw("</ol><dl class='drawer legend'>");
        series.legend().forEach(term -> add(html, term));
        html.raw("</dl><p class='links'>");
        if (toBook != null && number > 0) {
            var next = series.challenges().get(number);
            html.add("<a href=\"%splayground.html#challenge=%s\">Next: %s</a> ", toBook, next.name(), next.title())
                .add("<a href=\"%schapters/%s.html\">Why: chapter %s</a>", toBook, challenge.chapter(),
                    challenge.chapter().substring(0, 2));
        }
        var recording = PlayerHtml.of(solution.recording());
        html.raw("</p><div class='solution'>")
            .raw(toBook == null ? recording : Recordings.withId(recording, "solution-" + challenge.name()))
            .raw("<p>" + PlayerHtml.withCode(solution.lesson()) + "</p></div></div>\n");
    }

    private static void add(Markup html, Term term) {
        if (term.classes().isEmpty()) {
            html.add("<dt>%s</dt>", term.word());
        } else {
            html.add("<dt><svg class='scene' viewBox='-1 -1 32 26' role='img' aria-label='record'><g class='%s'>", term.classes())
                .raw("<rect class='cell' width='30' height='24' rx='5'/>")
                .add("<text class='value middle' x='15' y='17'>%s</text></g></svg></dt>", term.word());
        }
        html.raw("<dd>" + PlayerHtml.withCode(term.meaning()) + "</dd>");
    }
}
