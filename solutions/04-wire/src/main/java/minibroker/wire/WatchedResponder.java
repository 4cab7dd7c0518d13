package minibroker.wire;

import java.util.function.BiConsumer;
import org.apache.kafka.common.requests.AbstractResponse;

/** Gives {@code watcher} a response, or null if the request ends without one, and the action that sends it. */
public record WatchedResponder(Responder client, BiConsumer<AbstractResponse, Runnable> watcher)
        implements WrappingResponder {
    @Override
    public void reply(AbstractResponse response) {
        watcher.accept(response, () -> client.reply(response));
    }

    @Override
    public void reply(AbstractResponse response, Runnable whenSent) {
        var isPassedOn = new boolean[1];
        client.whenFailed(failure -> {                          // the response may hold files, and the watcher may throw
            if (!isPassedOn[0]) {
                whenSent.run();
            }
        });
        watcher.accept(response, () -> {
            isPassedOn[0] = true;
            client.reply(response, whenSent);
        });
    }

    @Override
    public void noReply() {
        watcher.accept(null, client::noReply);
    }

    @Override
    public void close(String why) {
        watcher.accept(null, () -> client.close(why));
    }
}
