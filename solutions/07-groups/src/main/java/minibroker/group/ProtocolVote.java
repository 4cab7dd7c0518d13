package minibroker.group;

import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Selects the protocol by which a group assigns its partitions. Each member lists the protocols that it supports; the group needs
 * one that all of them support.
 */
public final class ProtocolVote {
    private ProtocolVote() {}

    /** Returns whether the group still has a common protocol when {@code joining} belongs to it. */
    static boolean canJoin(GroupMetadata group, GroupMember joining) {
        var members = group.members().values();
        return members.isEmpty() || group.protocolType().equals(joining.protocolType())
                && joining.protocols().keySet().stream().anyMatch(protocol -> isSupportedByAll(members, protocol));
    }

    /** Returns the protocol with the most votes. Each member votes for the first one on its list that all support. */
    public static String winner(GroupMetadata group) {
        var members = group.members().values();
        var common = members.iterator().next().protocols().keySet().stream()
                .filter(protocol -> isSupportedByAll(members, protocol)).toList();
        var votes = new LinkedHashMap<String, Integer>();
        for (var member : members) {
            member.protocols().keySet().stream().filter(common::contains).findFirst()
                    .ifPresent(protocol -> votes.merge(protocol, 1, Integer::sum));
        }
        return Collections.max(votes.entrySet(), Map.Entry.comparingByValue()).getKey();
    }

    private static boolean isSupportedByAll(Collection<GroupMember> members, String protocol) {
        return members.stream().allMatch(member -> member.protocols().containsKey(protocol));
    }
}
