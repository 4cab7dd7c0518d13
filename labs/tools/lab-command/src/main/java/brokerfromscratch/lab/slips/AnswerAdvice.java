package brokerfromscratch.lab.slips;

import brokerfromscratch.lab.slips.Diagnosis.Answer;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Points to the reader's answers after a failed test. An edit to the given code may be a solved challenge, so it gets the blame
 * only if our answers fail there, too. A reader who types that code also sees the comparison while that is unknown.
 *
 * @param supplied empty if the reader types the pieces
 */
record AnswerAdvice(Diagnosis diagnosis, Optional<GuidedWay.Supplied> supplied) {
    /** No step has more. */
    private static final int TASKS_NAMED = 4;

    /** Returns the lines to show, or nothing if the reader should see the comparison with the book. */
    Optional<List<String>> insteadOfComparison() {
        if (!diagnosis.occasion().isFailedTest()) {
            return Optional.empty();
        } else if (!stubsInTheWay().isEmpty()) {
            return Optional.of(lines(stubsInTheWay(), "Your turn: %s is still the stub, at %s"));
        } else if (diagnosis.differences().isEmpty()) {
            return supplied.map(any -> pointer());
        } else if (suspects().isEmpty()) {
            return Optional.empty();
        }
        return switch (diagnosis.occasion().trial().get()) {
            case PASSES -> Optional.of(pointer("With our answers, this passes, so your other changes can stay."));
            case FAILS -> Optional.empty();
            case UNKNOWN -> supplied.map(any -> pointer("You've also edited given code. `lab check` tests if that matters."));
        };
    }

    /** A quick test that meets a stub doesn't fail, so after a failed one, no stub is in the way. */
    private List<Answer> stubsInTheWay() {
        var occasion = diagnosis.occasion();
        return diagnosis.answers().stream().filter(answer -> answer.isStub() && occasion.is(Occasion.Kind.FAILED_CHECK))
            .filter(stub -> supplied.isPresent() || occasion.names(stub.task().task().method())).toList();
    }

    /** Returns the reader's own answers that are near the failure, or else all of them, the newest first. */
    private List<Answer> suspects() {
        var filledIn = supplied.map(GuidedWay.Supplied::filledIn).orElse(Set.of());
        var own = diagnosis.answers().stream().filter(each -> !each.isStub() && !filledIn.contains(each.task().id())).toList();
        var near = own.stream().filter(Answer::isNearFailure).toList();
        return near.isEmpty() ? own : near;
    }

    private List<String> pointer(String... remarks) {
        return Stream.concat(lines(suspects(), "Look at your answer in %s, at %s").stream(), Stream.of(remarks)).toList();
    }

    private static List<String> lines(List<Answer> answers, String format) {
        return answers.stream().limit(TASKS_NAMED)
            .map(answer -> format.formatted(answer.task().task().method(), answer.code().first().place())).toList();
    }
}
