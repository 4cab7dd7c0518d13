import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.ListConsumerGroupOffsetsSpec;
import org.apache.kafka.clients.admin.RemoveMembersFromConsumerGroupOptions;
import org.apache.kafka.clients.consumer.ConsumerPartitionAssignor.Subscription;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.consumer.internals.ConsumerProtocol;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatResponseData;
import org.apache.kafka.common.message.EndTxnRequestData;
import org.apache.kafka.common.message.EndTxnResponseData;
import org.apache.kafka.common.message.InitProducerIdResponseData;
import org.apache.kafka.common.message.JoinGroupRequestData;
import org.apache.kafka.common.message.JoinGroupResponseData;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.OffsetCommitResponseData;
import org.apache.kafka.common.message.ShareFetchRequestData;
import org.apache.kafka.common.message.ShareFetchResponseData;
import org.apache.kafka.common.message.ShareGroupHeartbeatRequestData;
import org.apache.kafka.common.message.ShareGroupHeartbeatResponseData;
import org.apache.kafka.common.message.SyncGroupRequestData;
import org.apache.kafka.common.message.SyncGroupResponseData;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData;
import org.apache.kafka.common.message.TxnOffsetCommitResponseData;
import org.apache.kafka.common.serialization.StringDeserializer;

/** Scenarios with 1,000 members of each kind of group, or with 5,000 groups, beside 1,000 topics of three partitions. */
final class GroupScenarios {
    private static final int GROUPS = 5000;
    private static final int TIMEOUT_MS = 300_000;
    private static final int SHORT_SESSION_MS = 6000;
    /** The long sessions keep the members of one row from expiring during a later one. */
    private static final String SETTINGS = """
            socket.listen.backlog.size=2000
            group.share.max.size=1000
            group.initial.rebalance.delay.ms=3000
            group.consumer.session.timeout.ms=900000
            group.consumer.max.session.timeout.ms=900000
            group.consumer.min.session.timeout.ms=6000
            """;
    static final List<Scenario> ALL = List.of(new Scenario("groups", 1, SETTINGS, run -> new GroupScenarios(run).play()));

    private final ScenarioRun run;
    private final List<TopicPartition> partitions;
    private final List<String> topics;
    private final List<String> memberIds = Stream.generate(() -> Uuid.randomUuid().toString()).limit(Crowd.SIZE).toList();
    private final List<String> groupIds = IntStream.range(0, GROUPS).mapToObj(i -> "group-" + i).toList();
    private Crowd crowd;

    private GroupScenarios(ScenarioRun run) throws Exception {
        this.run = run;
        partitions = run.createTopics("t", 1000, 3);
        topics = partitions.stream().map(TopicPartition::topic).distinct().toList();
        ScenarioRun.writeToEach(run.producer(Map.of("delivery.timeout.ms", TIMEOUT_MS)), partitions);
        fetchOffsets(groupIds.subList(0, 500));                  // waits until all partitions of __consumer_offsets are loaded
        crowd = run.closeLater(new Crowd(run.cluster()));
    }

    /** All rows use one broker, because creating the topics takes long. */
    private void play() throws Exception {
        consumerGroup();
        classicGroup();
        shareGroup();
        transactions();
        manyGroups();
    }

    // ---- group.protocol=consumer ----

    private void consumerGroup() throws Exception {
        run.measure("1,000 members of the new protocol share 3,000 partitions, by a regular expression",
                () -> rebalance(i -> join("regex", i).setSubscribedTopicRegex("t-.*")));
        run.measure("they leave", () -> crowd.ask(ConsumerGroupHeartbeatResponseData.class, 1, i -> heartbeat("regex", i, -1)));
        run.measure("1,000 static members share them, each with ten other topics", () -> rebalance(i -> join("mixed", i)
                .setInstanceId("instance-" + i).setSubscribedTopicNames(topics.subList(i, Math.min(topics.size(), i + 10)))));
        run.measure("1,000 members share them, each naming 1,000 topics",
                () -> rebalance(i -> join("names", i).setSubscribedTopicNames(topics)));
        run.measure("describe that group", () -> run.admin().describeConsumerGroups(List.of("names")).all().get());
        configure("silent", "consumer.session.timeout.ms", "" + SHORT_SESSION_MS);
        run.measure("1,000 members join with the assignor `range`, and their sessions end", () -> {
            crowd.ask(ConsumerGroupHeartbeatResponseData.class, 1,
                    i -> join("silent", i).setSubscribedTopicRegex("t-.*").setServerAssignor("range"));
            awaitEmpty("silent");
        });
    }

    private ConsumerGroupHeartbeatRequestData heartbeat(String groupId, int member, int epoch) {
        return new ConsumerGroupHeartbeatRequestData().setGroupId(groupId).setMemberId(memberIds.get(member))
                .setMemberEpoch(epoch);
    }

    private ConsumerGroupHeartbeatRequestData join(String groupId, int member) {
        return heartbeat(groupId, member, 0).setRebalanceTimeoutMs(TIMEOUT_MS).setTopicPartitions(List.of());
    }

    /** All members join, and then send a heartbeat each second, until they have the same epoch and own all partitions. */
    private void rebalance(IntFunction<ConsumerGroupHeartbeatRequestData> join) throws Exception {
        var requests = IntStream.range(0, Crowd.SIZE).mapToObj(join).collect(Collectors.toList());
        ScenarioRun.await("the end of the rebalance", () -> {
            var responses = crowd.ask(ConsumerGroupHeartbeatResponseData.class, 1, requests::get);
            IntStream.range(0, Crowd.SIZE).forEach(i -> requests.set(i, next(i, requests.get(i), responses.get(i))));
            Thread.sleep(1000);
            var owned = requests.stream().flatMap(each -> each.topicPartitions().stream())
                    .mapToInt(topic -> topic.partitions().size()).sum();
            return owned == partitions.size() && requests.stream().noneMatch(each -> each.topicPartitions().isEmpty())
                    && requests.stream().map(each -> each.memberEpoch()).distinct().count() == 1;
        });
    }

    private ConsumerGroupHeartbeatRequestData next(int member, ConsumerGroupHeartbeatRequestData last,
            ConsumerGroupHeartbeatResponseData response) {
        var owned = response.assignment() == null ? last.topicPartitions() : response.assignment().topicPartitions().stream()
                .map(topic -> new ConsumerGroupHeartbeatRequestData.TopicPartitions().setTopicId(topic.topicId())
                        .setPartitions(topic.partitions())).toList();
        return heartbeat(last.groupId(), member, response.memberEpoch()).setInstanceId(last.instanceId())
                .setTopicPartitions(owned);
    }

    // ---- classic groups ----

    private void classicGroup() throws Exception {
        run.measure("1,000 classic members join and sync", () -> joinClassic("classic", TIMEOUT_MS));
        run.measure("delete that group's offsets of 2,910 partitions", () -> run.admin()
                .deleteConsumerGroupOffsets("classic", Set.copyOf(partitions.subList(90, partitions.size()))).all().get());
        run.measure("a tool removes all members", () ->
                run.admin().removeMembersFromConsumerGroup("classic", new RemoveMembersFromConsumerGroupOptions()).all().get());
        joinClassic("crashed", SHORT_SESSION_MS);
        run.measure("the sessions of 1,000 classic members end", () -> awaitEmpty("crashed"));
        joinClassic("upgraded", TIMEOUT_MS);
        run.measure("a group of 1,000 changes to the new protocol", () -> crowd.ask(1, ConsumerGroupHeartbeatResponseData.class,
                1, i -> join("upgraded", i).setSubscribedTopicNames(topics.subList(0, 30))));
    }

    /** Each member names 30 topics. With all 1,000, the group would not fit into one record, in either broker. */
    private void joinClassic(String groupId, int sessionMs) throws Exception {
        var join = new JoinGroupRequestData().setGroupId(groupId).setProtocolType("consumer").setSessionTimeoutMs(sessionMs)
                .setRebalanceTimeoutMs(TIMEOUT_MS);
        join.protocols().add(new JoinGroupRequestData.JoinGroupRequestProtocol().setName("range")
                .setMetadata(ConsumerProtocol.serializeSubscription(new Subscription(topics.subList(0, 30))).array()));
        var ids = crowd.ask(JoinGroupResponseData.class, 5, i -> join);
        var joined = crowd.ask(JoinGroupResponseData.class, 5, i -> join.duplicate().setMemberId(ids.get(i).memberId()));
        crowd.ask(SyncGroupResponseData.class, 3, i -> new SyncGroupRequestData().setGroupId(groupId)
                .setMemberId(joined.get(i).memberId()).setGenerationId(joined.get(i).generationId()));
    }

    // ---- share groups ----

    private void shareGroup() throws Exception {
        configure("alone", "share.auto.offset.reset", "earliest");
        try (var worker = new KafkaShareConsumer<>(run.cluster().client(Map.of("group.id", "alone")),
                new StringDeserializer(), new StringDeserializer())) {
            worker.subscribe(topics);
            run.measure("one member of a share group begins with 3,000 partitions", () -> receiveFromEach(worker));
            run.measure("it receives another record from each", () -> {
                ScenarioRun.writeToEach(run.producer(Map.of()), partitions);
                receiveFromEach(worker);
            });
        }
        run.measure("1,000 members join a share group, each naming 1,000 topics", () -> shareHeartbeats(0));
        Thread.sleep(3000);                                      // Kafka first initialises the partitions
        shareHeartbeats(0);
        var members = shareHeartbeats(0);
        run.measure("each fetches five times", () -> {
            for (int epoch : List.of(0, 1, 2, 3, 4)) {
                crowd.ask(ShareFetchResponseData.class, 1, i -> shareFetch(members.get(i), epoch));
            }
        });
        run.measure("they leave, and close their connections", () -> {
            shareHeartbeats(-1);
            crowd.close();
        });
        crowd = run.closeLater(new Crowd(run.cluster()));
    }

    private void receiveFromEach(KafkaShareConsumer<String, String> worker) throws Exception {
        for (int left = partitions.size(); left > 0;) {
            var received = worker.poll(Duration.ofMinutes(1)).count();
            if (received == 0) {
                throw new IllegalStateException(left + " records were not delivered");
            }
            left -= received;
        }
        worker.commitSync();
    }

    private List<ShareGroupHeartbeatResponseData> shareHeartbeats(int epoch) throws Exception {
        return crowd.ask(ShareGroupHeartbeatResponseData.class, 1, i -> new ShareGroupHeartbeatRequestData().setGroupId("queue")
                .setMemberId(memberIds.get(i)).setMemberEpoch(epoch).setSubscribedTopicNames(epoch == 0 ? topics : null));
    }

    private static ShareFetchRequestData shareFetch(ShareGroupHeartbeatResponseData member, int epoch) {
        var request = new ShareFetchRequestData().setGroupId("queue").setMemberId(member.memberId()).setShareSessionEpoch(epoch)
                .setMaxWaitMs(500).setMinBytes(1).setMaxBytes(1 << 20).setMaxRecords(500).setBatchSize(500);
        for (var assigned : member.assignment().topicPartitions()) {
            var topic = new ShareFetchRequestData.FetchTopic().setTopicId(assigned.topicId());
            assigned.partitions().forEach(number ->
                    topic.partitions().add(new ShareFetchRequestData.FetchPartition().setPartitionIndex(number)));
            request.topics().add(topic);
        }
        return request;
    }

    // ---- many groups ----

    private void manyGroups() throws Exception {
        run.measure("5,000 groups commit 30 offsets each", () -> crowd.ask(GROUPS, OffsetCommitResponseData.class, 8,
                i -> commit(groupIds.get(i), topics.subList(i % 100 * 10, i % 100 * 10 + 10))));
        run.measure("a member with a regular expression joins each", () -> crowd.ask(GROUPS,
                ConsumerGroupHeartbeatResponseData.class, 1, i -> join(groupIds.get(i), 0).setSubscribedTopicRegex("t-.")));
        run.measure("list and describe them", () -> {
            run.admin().listGroups().all().get();
            run.admin().describeConsumerGroups(groupIds).all().get();
        });
        run.measure("fetch all their offsets with one request", () -> fetchOffsets(groupIds));
        crowd.ask(GROUPS, ConsumerGroupHeartbeatResponseData.class, 1, i -> heartbeat(groupIds.get(i), 0, -1));
        run.measure("delete 100 of their topics", () -> run.admin().deleteTopics(topics.subList(0, 100)).all().get());
        run.measure("delete the groups", () -> run.admin().deleteConsumerGroups(groupIds).all().get());
    }

    private static OffsetCommitRequestData commit(String groupId, List<String> topics) {
        var offsets = IntStream.range(0, 3).mapToObj(number -> new OffsetCommitRequestData.OffsetCommitRequestPartition()
                .setPartitionIndex(number).setCommittedOffset(1)).toList();
        return new OffsetCommitRequestData().setGroupId(groupId).setTopics(topics.stream().map(name ->
                new OffsetCommitRequestData.OffsetCommitRequestTopic().setName(name).setPartitions(offsets)).toList());
    }

    // ---- transactions ----

    private void transactions() throws Exception {
        var producer = run.producer(Map.of("transactional.id", "wide", "linger.ms", 0, "transaction.timeout.ms", TIMEOUT_MS));
        producer.initTransactions();
        producer.beginTransaction();
        run.measure("a transaction grows to 3,000 partitions, one at a time", () -> {
            for (var partition : partitions) {
                ScenarioRun.writeToEach(producer, List.of(partition));
            }
        });
        run.measure("it commits", producer::commitTransaction);
        var ids = startProducers();
        run.measure("1,000 transactions commit offsets of one group", () -> commitInTransactions(ids));
    }

    /** Admin retries while the broker waits for more producer ids. */
    private List<InitProducerIdResponseData> startProducers() throws Exception {
        var ids = new ArrayList<InitProducerIdResponseData>();
        for (var name : memberIds) {
            var fenced = run.admin().fenceProducers(List.of(name));
            ids.add(new InitProducerIdResponseData().setProducerId(fenced.producerId(name).get())
                    .setProducerEpoch(fenced.epochId(name).get()));
        }
        return ids;
    }

    private void commitInTransactions(List<InitProducerIdResponseData> ids) throws Exception {
        var offsets = IntStream.range(0, 3).mapToObj(number -> new TxnOffsetCommitRequestData.TxnOffsetCommitRequestPartition()
                .setPartitionIndex(number).setCommittedOffset(1)).toList();
        crowd.ask(TxnOffsetCommitResponseData.class, 5, i -> new TxnOffsetCommitRequestData().setGroupId("exactly-once")
                .setTransactionalId(memberIds.get(i)).setProducerId(ids.get(i).producerId())
                .setProducerEpoch(ids.get(i).producerEpoch()).setTopics(List.of(new TxnOffsetCommitRequestData
                        .TxnOffsetCommitRequestTopic().setName(topics.get(i)).setPartitions(offsets))));
        crowd.ask(EndTxnResponseData.class, 5, i -> new EndTxnRequestData().setTransactionalId(memberIds.get(i))
                .setProducerId(ids.get(i).producerId()).setProducerEpoch(ids.get(i).producerEpoch()).setCommitted(true));
    }

    // ---- for several scenarios ----

    private void fetchOffsets(List<String> ids) throws Exception {
        run.admin().listConsumerGroupOffsets(
                ids.stream().collect(Collectors.toMap(id -> id, id -> new ListConsumerGroupOffsetsSpec()))).all().get();
    }

    private void configure(String groupId, String name, String value) throws Exception {
        run.admin().incrementalAlterConfigs(Map.of(new ConfigResource(ConfigResource.Type.GROUP, groupId),
                List.of(new AlterConfigOp(new ConfigEntry(name, value), AlterConfigOp.OpType.SET)))).all().get();
    }

    private void awaitEmpty(String groupId) throws Exception {
        Thread.sleep(SHORT_SESSION_MS);
        ScenarioRun.await("the end of all sessions",
                () -> run.admin().describeConsumerGroups(List.of(groupId)).all().get().get(groupId).members().isEmpty());
    }
}
