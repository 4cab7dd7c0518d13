package brokerfromscratch.playground.groups;

import brokerfromscratch.playground.groups.ConsumerState.Life;
import brokerfromscratch.playground.groups.ConsumerState.Standing;
import brokerfromscratch.playground.groups.GroupLayout.CardSize;
import java.util.Optional;

/** The words and looks of a consumer's card, which has three lines: its name, its activity, and a remark. */
record ConsumerCard(ConsumerState consumer, GroupScene scene, CardSize size) {
    private static final int POLL_WARNING_SECONDS = 10;

    record Gauge(int seconds, int mostSeconds) {}

    /** Returns the looks of a broker in a similar state, so that a colour means the same on both boards. */
    String looks() {
        if (!consumer.life().isUp()) {
            return "node killed";
        }
        if (consumer.standing() != Standing.MEMBER) {
            return "node paused";
        }
        return consumer.positions().isEmpty() ? "node not-in-sync" : "node leader";
    }

    String nameLooks() {
        return switch (size) {
            case SMALL -> "";
            case MEDIUM -> "news";
            case LARGE -> "name";
        };
    }

    /** Returns what the consumer does. On a large card, the records of its batch are drawn after the words. */
    String activity() {
        return isLarge() && isWorking() ? "works on" : consumer.activity(scene.setup());
    }

    String activityLooks() {
        return isLarge() || !consumer.life().isUp() ? "role" : "detail";
    }

    /** Returns the most urgent fact that the activity leaves out. */
    String remark() {
        if (scene.silent().containsKey(consumer.id())) {
            var session = consumer.life().isUp() ? "old session: " : "still a member: ";
            return fitting(session, "") + "silent " + scene.silent().get(consumer.id()) + " s";
        }
        if (!consumer.batch().isEmpty() && consumer.standing() == Standing.OUTSIDE) {
            return fitting("no longer a member", "dropped out");
        }
        if (consumer.life() == Life.STOPPING) {
            return "will stop";
        }
        var secondsLeft = Math.max(0, scene.setup().pollIntervalSeconds() - consumer.secondsSincePoll());
        if (isWorking() && consumer.standing() == Standing.MEMBER && secondsLeft < POLL_WARNING_SECONDS) {
            return fitting("must poll within ", "poll in ") + secondsLeft + " s";
        }
        if (scene.awaited().contains(consumer.id())) {
            return fitting("the others wait for it", "others wait");
        }
        return consumer.isSlow() ? "slow" : "";
    }

    String remarkLooks() {
        return fitting("warm", "warm plain");
    }

    /** Returns the rest of a silent consumer's session, or the progress of a slow one. */
    Optional<Gauge> gauge() {
        if (scene.silent().containsKey(consumer.id())) {
            var secondsLeft = Math.max(0, GroupSetup.SESSION_SECONDS - scene.silent().get(consumer.id()));
            return Optional.of(new Gauge(secondsLeft, GroupSetup.SESSION_SECONDS));
        }
        if (consumer.isSlow() && isWorking()) {
            return Optional.of(new Gauge(consumer.workedSeconds() + 1, GroupSetup.SLOW_SECONDS));
        }
        return Optional.empty();
    }

    private String fitting(String onLargeCard, String otherwise) {
        return isLarge() ? onLargeCard : otherwise;
    }

    private boolean isLarge() {
        return size == CardSize.LARGE;
    }

    private boolean isWorking() {
        return !consumer.unfinished().isEmpty();
    }
}
