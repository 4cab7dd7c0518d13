package brokerfromscratch.checks.admin;

import static org.assertj.core.api.Assertions.assertThat;

import brokerfromscratch.checks.admin.AdminStep.Answer;
import brokerfromscratch.checks.admin.Facts.Fact;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * All states that a cluster can be in, given the answers so far. It gets one request after another.
 *
 * <p>A request that has timed out takes effect once or never. That can be at any later time, because a paused broker may still
 * have it. Without timeouts, each subject has exactly one possible state.
 */
public final class AdminModel {
    /** @param open the requests that have timed out, and haven't taken effect in this history */
    private record History(Facts facts, List<AdminStep> open) {
        History withOpen(AdminStep step) {
            return new History(facts,
                    Stream.concat(open.stream(), Stream.of(step)).sorted(Comparator.comparing(AdminStep::toString)).toList());
        }

        History afterOpen(AdminStep step) {
            var rest = new ArrayList<>(open);
            rest.remove(step);
            return new History(facts.outcomeOf(step).after(), rest);
        }
    }

    private final Map<String, List<History>> bySubject = new TreeMap<>();

    public AdminModel() {
        AdminStep.SUBJECTS.forEach(subject -> bySubject.put(subject, List.of(new History(Facts.NONE, List.of()))));
        var firstLeads = Facts.NONE.with(Fact.PREFERRED, 1).with(Fact.LEADER, 1);
        bySubject.put(AdminStep.ELECTING, List.of(new History(firstLeads, List.of())));
    }

    /** Fails unless a possible state explains this answer. */
    public void answered(AdminStep step, Answer answer) {
        var possible = possible(step.subject());
        assertThat(answer).as("the answer to %s, in one of the states %s", step, states(step.subject()))
                .isIn(possible.stream().map(history -> history.facts().outcomeOf(step).answer()).distinct().toList());
        bySubject.put(step.subject(), possible.stream().filter(history -> history.facts().outcomeOf(step).answer().equals(answer))
                .map(history -> new History(history.facts().outcomeOf(step).after(), history.open())).toList());
    }

    public void timedOut(AdminStep step) {
        bySubject.put(step.subject(), bySubject.get(step.subject()).stream().map(history -> history.withOpen(step)).toList());
    }

    /** Returns the states that this subject can be in now. */
    public List<Facts> states(String subject) {
        return possible(subject).stream().map(History::facts).distinct().toList();
    }

    /** Returns the histories in which any of the open requests have taken effect by now, in any order. */
    private Set<History> possible(String subject) {
        var found = new LinkedHashSet<History>();
        bySubject.get(subject).forEach(history -> addWithSuccessors(history, found));
        return found;
    }

    private static void addWithSuccessors(History history, Set<History> found) {
        if (found.add(history)) {
            history.open().stream().map(history::afterOpen).filter(next -> !next.facts().equals(history.facts()))
                    .forEach(next -> addWithSuccessors(next, found));
        }
    }
}
