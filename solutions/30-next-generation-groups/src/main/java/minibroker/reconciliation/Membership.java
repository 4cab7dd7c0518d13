package minibroker.reconciliation;

import java.util.List;
import org.pcollections.TreePMap;

/**
 * The members of a group and their topics. The last four fields are indexes that follow from the first two, so that a heartbeat
 * need not look at the other members. Immutable.
 *
 * @param byInstance    the member id of each static member
 * @param subscriptions the topics that each member names, and those that each regular expression selects
 */
record Membership(TreePMap<String, Member> members, TreePMap<String, List<String>> topicsByRegex,
        TreePMap<String, String> byInstance, Subscriptions subscriptions, Counts<String> regexes, Counts<String> assignors) {

    static final Membership NONE = new Membership(TreePMap.empty(), TreePMap.empty(), TreePMap.empty(), Subscriptions.NONE,
            Counts.empty(), Counts.empty());

    /** Stands for a member before it joins and after it leaves. No index counts its fields. */
    private static final Member ABSENT = new Member(null, null, null, null, null, null, Member.UNCHANGED, null, null);

    Membership withMember(String memberId, Member memberOrNull) {
        var before = members.getOrDefault(memberId, ABSENT);
        var after = memberOrNull == null ? ABSENT : memberOrNull.withTopics(subscriptions.shared(memberOrNull.topics()));
        var heldInstance = before.instanceId() != null && memberId.equals(byInstance.get(before.instanceId()));
        var instances = heldInstance ? byInstance.minus(before.instanceId()) : byInstance;
        return new Membership(after == ABSENT ? members.minus(memberId) : members.plus(memberId, after), topicsByRegex,
                after.instanceId() == null ? instances : instances.plus(after.instanceId(), memberId),
                subscriptions.replace(before.topics(), after.topics()), regexes.replace(before.regex(), after.regex()),
                assignors.replace(before.assignor(), after.assignor()));
    }

    Membership withRegex(String regex, List<String> topicsOrNull) {
        var topics = topicsOrNull == null ? null : subscriptions.shared(topicsOrNull);
        return new Membership(members, topics == null ? topicsByRegex.minus(regex) : topicsByRegex.plus(regex, topics),
                byInstance, subscriptions.replace(topicsByRegex.get(regex), topics), regexes, assignors);
    }
}
