package minibroker.reconciliation;

import minibroker.group.CoordinatorEvents;

/** Logs why a group rebalances. It compares the group before and after a write, so a rejected change gets no line. */
record RebalanceLines(CoordinatorEvents events, String subject) {
    void afterHeartbeat(ConsumerGroup before, ConsumerGroup after, String memberId) {
        if (after.epoch() != before.epoch()) {
            events.log(subject, rebalances(after) + cause(before, after, memberId));
        } else if (!before.members().containsKey(memberId)) {
            events.log(subject, member(after, memberId) + " has joined without a rebalance");
        }
    }

    /** If the group has become a classic one, that logs the rebalance. */
    void afterRemoval(ConsumerGroup before, ConsumerGroup after, String memberId, String whatHappened) {
        if (before.members().containsKey(memberId) && !after.members().containsKey(memberId)) {
            events.log(subject, (after.exists() ? rebalances(after) : "") + member(before, memberId) + " " + whatHappened);
        }
    }

    private static String cause(ConsumerGroup before, ConsumerGroup after, String memberId) {
        var known = before.members().get(memberId);
        var now = after.members().get(memberId);
        if (known == null) {
            return member(after, memberId) + " has joined";
        }
        if (!known.topics().equals(now.topics()) || !known.regex().equals(now.regex())) {
            return member(after, memberId) + " has changed its subscription";
        }
        return before.assignor() != after.assignor() ? member(after, memberId) + " has changed its assignor"
                : "the subscribed topics or their partitions have changed";
    }

    private static String rebalances(ConsumerGroup group) {
        return "rebalances in epoch " + group.epoch() + ", because ";
    }

    private static String member(ConsumerGroup group, String memberId) {
        var member = group.members().get(memberId);
        return CoordinatorEvents.member(memberId, member.clientId(), member.clientHost());
    }
}
