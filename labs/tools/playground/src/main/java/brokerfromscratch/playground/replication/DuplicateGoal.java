package brokerfromscratch.playground.replication;

import static brokerfromscratch.playground.game.Finding.missed;
import static brokerfromscratch.playground.game.Finding.reached;

import brokerfromscratch.playground.game.Finding;
import brokerfromscratch.playground.game.Goal;
import brokerfromscratch.playground.game.Words;
import brokerfromscratch.playground.replication.ClusterScene.Reads;
import brokerfromscratch.playground.replication.ClusterSetup.Option;
import brokerfromscratch.playground.replication.Message.Type;
import brokerfromscratch.recording.Logs.Entry;

/** The goal that the consumer reads a record twice. */
final class DuplicateGoal implements Goal<GameHistory> {
    @Override
    public Finding check(GameHistory history) {
        var reads = history.now().reads();
        var repeated = reads.seen().stream().filter(reads::isRepeated).map(Entry::value).findFirst();
        return repeated.map(letter -> whyTwice(letter, reads)).orElseGet(() -> whyOnce(history));
    }

    private static Finding whyTwice(String letter, Reads reads) {
        var offsets = reads.seen().stream().filter(each -> each.value().equals(letter)).map(Entry::offset).toList();
        return reached("The consumer has read `" + letter + "` at offsets " + Words.listed(offsets) + ".")
            .withRule("The producer got no acknowledgement, so it sent the record again: it cannot tell a lost response from a"
                + " lost record.");
    }

    private static Finding whyOnce(GameHistory history) {
        if (!history.now().network().planned().isEmpty()) {
            return missed("The network has yet to lose the message that you chose.").withRule("So send a record.");
        }
        if (history.losses.isEmpty()) {
            return missed("No message was lost.")
                .withRule("The producer sends a record again only if it gets no acknowledgement.");
        }
        var loss = history.losses.stream().filter(each -> each.type() == Type.ACKNOWLEDGEMENT).findFirst()
            .orElse(history.losses.get(history.losses.size() - 1));
        return missed("The network lost " + loss.inWords() + ", but no record was read twice.")
            .withRule(whyHarmless(loss, history.now().setup()));
    }

    private static String whyHarmless(Message loss, ClusterSetup setup) {
        return switch (loss.type()) {
            case LEAVING, RECORD -> "The broker never got that attempt, so it had nothing to store.";
            case COPY, FETCH -> "A follower fetches again from the end of its log, so it stores nothing twice.";
            case ACKNOWLEDGEMENT -> setup.isOn(Option.IDEMPOTENCE)
                ? "With `enable.idempotence=true`, the leader recognises a retry by its sequence number." : "";
            case ERROR, DELIVERY -> "";
        };
    }
}
