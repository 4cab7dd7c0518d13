package brokerfromscratch.playground.replication;

import brokerfromscratch.playground.game.Words;
import brokerfromscratch.playground.replication.ClusterScene.Reads;
import brokerfromscratch.playground.replication.ClusterSetup.Option;
import brokerfromscratch.playground.replication.Message.Type;
import brokerfromscratch.recording.Logs.Entry;
import java.util.Optional;

/** The goal that the consumer reads a record twice. */
final class DuplicateGoal implements Judge {
    @Override
    public boolean isReached(GameHistory history) {
        return repeated(history.now().reads()).isPresent();
    }

    private static Optional<String> repeated(Reads reads) {
        return reads.seen().stream().filter(reads::isRepeated).map(Entry::value).findFirst();
    }

    @Override
    public Finding explain(GameHistory history) {
        var now = history.now();
        var letter = repeated(now.reads());
        if (letter.isPresent()) {
            var offsets = now.reads().seen().stream().filter(each -> each.value().equals(letter.get())).map(Entry::offset);
            return new Finding("The consumer has read `" + letter.get() + "` at offsets " + Words.listed(offsets.toList()) + ".",
                "The producer got no acknowledgement, so it sent the record again: it cannot tell a lost response from a lost "
                    + "record.");
        } else if (!now.network().planned().isEmpty()) {
            return new Finding("The network has yet to lose the message that you chose, so send a record.", "");
        } else if (history.losses.isEmpty()) {
            return new Finding("No message was lost.", "The producer sends a record again only if it gets no acknowledgement.");
        }
        var loss = history.losses.stream().filter(each -> each.type() == Type.ACKNOWLEDGEMENT).findFirst()
            .orElse(history.losses.get(history.losses.size() - 1));
        return new Finding("The network lost " + loss.inWords() + ", but no record was read twice.", switch (loss.type()) {
            case LEAVING, RECORD -> "The broker never got that attempt, so it had nothing to store.";
            case COPY, FETCH -> "A follower fetches again from the end of its log, so it stores nothing twice.";
            case ACKNOWLEDGEMENT -> !now.setup().isOn(Option.IDEMPOTENCE) ? ""
                : "The leader recognised the retry by its sequence number, and only repeated its response.";
            case ERROR, DELIVERY -> "";
        });
    }
}
