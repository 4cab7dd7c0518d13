package brokerfromscratch.testkit.shell;

import java.time.Duration;
import minibroker.testing.Fault;
import minibroker.testing.NextRequests;

/** What {@code next(...)} returns in JShell: each step of making a rule is a {@link Command}, too. */
record ShellRequests(NextRequests requests) implements NextRequests {
    @Override
    public NextRequests from(String clientId) {
        return new ShellRequests(Command.call(() -> requests.from(clientId)));
    }

    @Override
    public NextRequests to(int brokerId) {
        return new ShellRequests(Command.call(() -> requests.to(brokerId)));
    }

    @Override
    public NextRequests forTopic(String topic) {
        return new ShellRequests(Command.call(() -> requests.forTopic(topic)));
    }

    @Override
    public Fault failWith(String error) {
        return Command.call(() -> requests.failWith(error));
    }

    @Override
    public Fault delayBy(Duration delay) {
        return Command.call(() -> requests.delayBy(delay));
    }

    @Override
    public Fault loseResponse() {
        return Command.call(requests::loseResponse);
    }

    @Override
    public String toString() {
        return requests.toString();
    }
}
