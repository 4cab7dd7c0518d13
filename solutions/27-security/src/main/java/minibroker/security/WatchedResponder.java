package minibroker.security;

import java.util.function.Consumer;
import minibroker.wire.Responder;
import org.apache.kafka.common.requests.AbstractResponse;

/** Shows a response to {@code watcher} before it is sent. The watcher gets null if the request ends without one. */
record WatchedResponder(Responder client, Consumer<AbstractResponse> watcher) implements Responder {
    @Override
    public void reply(AbstractResponse response) {
        watcher.accept(response);
        client.reply(response);
    }

    @Override
    public void reply(AbstractResponse response, Runnable whenSent) {
        watcher.accept(response);
        client.reply(response, whenSent);
    }

    @Override
    public void noReply() {
        watcher.accept(null);
        client.noReply();
    }

    @Override
    public void close(String why) {
        watcher.accept(null);
        client.close(why);
    }

    @Override
    public void releaseRequest() {
        client.releaseRequest();
    }

    @Override
    public void whenGone(Runnable forget) {
        client.whenGone(forget);
    }
}
