package brokerfromscratch.checks.differential;

import static brokerfromscratch.checks.ShareRequests.batch;

import brokerfromscratch.checks.ShareRequests;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.ConsumerGroupDescribeRequestData;
import org.apache.kafka.common.message.DeleteGroupsRequestData;
import org.apache.kafka.common.message.DescribeGroupsRequestData;
import org.apache.kafka.common.message.ListGroupsRequestData;
import org.apache.kafka.common.message.OffsetDeleteRequestData;
import org.apache.kafka.common.message.ShareFetchRequestData.AcknowledgementBatch;
import org.apache.kafka.common.message.ShareGroupDescribeRequestData;
import org.apache.kafka.common.message.ShareGroupHeartbeatResponseData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.ShareAcknowledgeResponse;
import org.apache.kafka.common.requests.ShareFetchResponse;

/**
 * Invents the requests of three members of a share group and of a tool, right and wrong ones. Each broker has a questioner of its
 * own, and with the same seed and the same answers, they ask the same.
 *
 * <p>It leaves out what Kafka answers by chance, because that stores a release in the background: a fetch in the same request as
 * an acknowledgement, and the end of a session that holds records.
 */
final class ShareQuestioner {
    private static final class Member {
        final String id;
        final TreeSet<Long> held = new TreeSet<>();
        int memberEpoch;
        int sessionEpoch;

        Member(String id) {
            this.id = id;
        }
    }

    private final Random random;
    private final ShareRequests requests;
    private final Function<ApiMessage, AbstractResponse> broker;
    private final List<Member> members = Stream.of("ann", "bob", "cy").map(Member::new).toList();
    /** Then nothing is released, because Kafka delivers released records in the portions in which they were acquired. */
    private final boolean takesWholeBatches;
    private long lastAcquired = -1;

    ShareQuestioner(long seed, ShareRequests requests, Function<ApiMessage, AbstractResponse> broker) {
        this.random = new Random(seed * 7919);
        this.requests = requests;
        this.broker = broker;
        this.takesWholeBatches = seed % 3 == 0;
    }

    void play(int questions, long logEndOffset) {
        beginWithNothing(logEndOffset);
        broker.apply(requests.reset(0));
        for (int i = 0; i < questions; i++) {
            var member = members.get(random.nextInt(members.size()));
            switch (random.nextInt(10)) {
                case 0, 1 -> heartbeat(member);
                case 2, 3, 4 -> fetch(member);
                case 5, 6, 7, 8 -> acknowledge(member);
                default -> look();
            }
        }
        if (!oneIn(3)) {
            members.forEach(member -> broker.apply(requests.heartbeat(member.id, -1)));
        }
        for (var change : List.of(requests.reset(random.nextInt(50)), requests.deleteOffsets(), requests.deleteOffsets(),
                new DeleteGroupsRequestData().setGroupsNames(List.of(requests.group())), requests.deleteOffsets())) {
            broker.apply(change);
            broker.apply(requests.describeOffsets());
            look();
        }
    }

    /** Two other groups show what the random requests never meet: a session without records, and a group without a reset. */
    private void beginWithNothing(long logEndOffset) {
        var idle = new ShareRequests(requests.group() + "-idle", requests.topic(), requests.topicId());
        broker.apply(idle.reset(logEndOffset));
        broker.apply(idle.fetch("ann", 0, 1, List.of()).setMaxWaitMs(1_000));        // Kafka must load the state in that time
        broker.apply(idle.fetch("ann", 1, 1, List.of()).setMaxWaitMs(10));
        broker.apply(new ShareRequests(requests.group() + "-new", "missing", Uuid.ZERO_UUID).heartbeat("ann", 0));
    }

    private boolean oneIn(int times) {
        return random.nextInt(times) == 0;
    }

    private void heartbeat(Member member) {
        var epoch = oneIn(4) ? List.of(0, -1, -2, 1000).get(random.nextInt(4)) : member.memberEpoch;
        var request = requests.heartbeat(member.id, epoch);
        request.setSubscribedTopicNames(oneIn(10) && request.memberEpoch() == 0 ? null : List.of(requests.topic()));
        var answer = (ShareGroupHeartbeatResponseData) broker.apply(request.setRackId(oneIn(10) ? "" : "rack")).data();
        if (answer.errorCode() == Errors.NONE.code()) {
            member.memberEpoch = Math.max(0, answer.memberEpoch());
        }
    }

    private void fetch(Member member) {
        var request = requests.fetch(oneIn(20) ? "" : member.id, sessionEpoch(member), 1 + random.nextInt(4), List.of())
                .setShareAcquireMode((byte) (takesWholeBatches ? 0 : 1)).setIsRenewAck(oneIn(20)).setMaxWaitMs(5_000);
        var response = (ShareFetchResponse) broker.apply(request);
        advance(member, request.shareSessionEpoch(), response.error());
        ShareRequests.acquired(response).stream().map(each -> Long.valueOf(each.split("x")[0])).forEach(offset -> {
            member.held.add(offset);
            lastAcquired = Math.max(lastAcquired, offset);
        });
    }

    private void acknowledge(Member member) {
        var isClosing = oneIn(8);
        var batches = new ArrayList<AcknowledgementBatch>();
        member.held.stream().filter(offset -> isClosing || !oneIn(3))
                .forEach(offset -> batches.add(batch(offset, offset, isClosing ? AcknowledgeType.ACCEPT : type())));
        var isRight = isClosing || lastAcquired < 0 || !oneIn(3);
        var sent = isRight ? batches : List.of(wrong());
        var renews = sent.stream().anyMatch(each -> each.acknowledgeTypes().contains(AcknowledgeType.RENEW.id)) && !oneIn(10);
        var epoch = isClosing ? -1 : sessionEpoch(member);
        var response = broker.apply(isClosing || sent.isEmpty() || oneIn(2)
                ? requests.acknowledge(member.id, epoch, sent).setIsRenewAck(renews)
                : requests.fetch(member.id, epoch, 0, sent).setIsRenewAck(renews));
        advance(member, epoch, response instanceof ShareFetchResponse fetch ? fetch.error()
                : ((ShareAcknowledgeResponse) response).error());
        if (!response.toString().matches(".*[eE]rrorCode=[1-9].*")) {
            sent.stream().filter(each -> !each.acknowledgeTypes().contains(AcknowledgeType.RENEW.id))
                    .forEach(each -> member.held.remove(each.firstOffset()));
        }
    }

    private AcknowledgeType type() {
        var type = AcknowledgeType.values()[random.nextInt(AcknowledgeType.values().length)];
        return type == AcknowledgeType.RELEASE && takesWholeBatches ? AcknowledgeType.ACCEPT : type;
    }

    /** Returns a malformed batch, or one about any record that was delivered so far. */
    private AcknowledgementBatch wrong() {
        var offset = random.nextLong(lastAcquired + 1);
        return switch (random.nextInt(7)) {
            case 0 -> batch(offset + 1, offset, type());
            case 1 -> batch(offset, offset + 2, type(), type());
            case 2 -> batch(offset, offset).setAcknowledgeTypes(oneIn(2) ? List.of() : List.of((byte) 5));
            default -> batch(offset, offset, type());
        };
    }

    private int sessionEpoch(Member member) {
        return oneIn(10) ? random.nextInt(3) : member.sessionEpoch;
    }

    private static void advance(Member member, int epoch, Errors error) {
        if (error == Errors.NONE) {
            member.sessionEpoch = epoch + 1;
        }
    }

    private void look() {
        var group = requests.group();
        broker.apply(switch (random.nextInt(4)) {
            case 0 -> new ShareGroupDescribeRequestData().setGroupIds(List.of(group)).setIncludeAuthorizedOperations(oneIn(2));
            case 1 -> new ListGroupsRequestData().setTypesFilter(List.of("share"));
            case 2 -> requestForConsumerGroup(group);
            default -> requests.describeOffsets();
        });
    }

    private ApiMessage requestForConsumerGroup(String group) {
        if (oneIn(2)) {
            return new DescribeGroupsRequestData().setGroups(List.of(group));
        } else if (oneIn(2)) {
            return new OffsetDeleteRequestData().setGroupId(group);
        }
        return new ConsumerGroupDescribeRequestData().setGroupIds(List.of(group));
    }
}
