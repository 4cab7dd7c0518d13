# The tests of Kafka that fail on our broker. An entry is one cause:
#   kind        DIFFERENCE counts as a failure. The others are not applicable: INTERNALS reaches into Kafka's own objects,
#               MISSING needs a feature or setting that we lack, and WORDING differs only in the text of a message
#   line        a quotation from mini-broker/DIFFERENCES.md; the command and `mvn verify -Pbrokers` fail if that page lacks it
#   why         what the tests expect, unless the line makes it obvious
#   errors      each test's stack trace must contain one of these texts; where a message says too little, the failing line
#   onKafkaToo  true if they also fail on Apache Kafka
#   skip        true if they are not even started
#   tests       Class.method, or Class.method[1,3] for some of its variants

- kind: DIFFERENCE
  line: Tools cannot use `--bootstrap-controller`
  errors: ["the controller listener is not for clients"]
  tests:
    - AclCommandTest.testAclCliWithAdminAPIAndBootstrapController
    - AclCommandTest.testAclCliWithClientIdAndBootstrapController
    - AclCommandTest.testAclCliWithMisusingBootstrapControllerToServer
    - AclCommandTest.testAclsOnPrefixedResourcesWithAdminAPIAndBootstrapController
    - AclCommandTest.testPatternTypesWithAdminAPIAndBootstrapController
    - AclCommandTest.testProducerConsumerCliWithAdminAPIAndBootstrapController
    - ConfigCommandIntegrationTest.testAlterBrokerConfigWithOfflineBroker
    - ConfigCommandIntegrationTest.testDeleteNonExistentConfigIsIdempotentWithBootstrapController
    - ReassignPartitionsCommandTest.testCancellationWithBootstrapController

- kind: DIFFERENCE
  line: Admin rejects settings that are not in
  why: Kafka stores any name for a broker, because a plug-in might read it.
  errors: ["Unknown broker config name: log.cleaner.threadzz", "Unknown broker config name: invalid"]
  tests:
    - ConfigCommandIntegrationTest.testUpdateBrokerConfigNotAffectedByInvalidConfig
    - ConfigCommandIntegrationTest.testUpdateInvalidBrokerConfigs

- kind: DIFFERENCE
  line: '`max.decompressed.message.bytes` cannot change that'
  errors: ["per-record limit must apply", "max.decompressed.message.bytes", "ProduceRequestTest.java:247"]
  tests:
    - ProduceRequestTest.testBrokerDefaultMaxDecompressedMessageBytesAppliesToTopicWithoutOverride
    - ProduceRequestTest.testBrokerDefaultMaxDecompressedMessageBytesIsDynamicallyReconfigurable
    - ProduceRequestTest.testMaxDecompressedMessageBytesIsDynamicallyReconfigurable
    - ProduceRequestTest.testProduceRejectsCompressedRecordExceedingMaxDecompressedMessageBytes

- kind: DIFFERENCE
  line: '`group.version` and `share.version` are always 1'
  why: They turn a kind of group off, and expect UNSUPPORTED_VERSION.
  errors: ["errorCode=35", "Should get UnsupportedVersionException", "expected: <35>"]
  tests:
    - ConsumerGroupDescribeRequestTest.testConsumerGroupDescribeWhenFeatureFlagNotEnabled
    - ConsumerGroupHeartbeatRequestTest.testConsumerGroupHeartbeatIsInaccessibleWhenDisabledByStaticConfig
    - ConsumerGroupHeartbeatRequestTest.testConsumerGroupHeartbeatIsInaccessibleWhenFeatureFlagNotEnabled
    - ConsumerIntegrationTest.testAsyncConsumerWithConsumerProtocolDisabled
    - ShareFetchAcknowledgeRequestTest.testShareAcknowledgeRequestIsInAccessibleWhenConfigsDisabled
    - ShareFetchAcknowledgeRequestTest.testShareFetchRequestIsInAccessibleWhenConfigsDisabled
    - ShareGroupDescribeRequestTest.testShareGroupDescribeIsInAccessibleWhenConfigsDisabled
    - ShareGroupHeartbeatRequestTest.testShareGroupHeartbeatIsInAccessibleWhenConfigsDisabled

- kind: DIFFERENCE
  line: Lists of groups and of members can have another order
  errors: ["ConsumerGroupDescribeRequestTest.scala:133", "but was: <List(ListedGroup(groupId='grp-1'"]
  tests:
    - ConsumerGroupDescribeRequestTest.testConsumerGroupDescribeWithNewGroupCoordinator
    - ListGroupsRequestTest.testListGroupsWithNewConsumerGroupProtocol

- kind: DIFFERENCE
  line: regular expressions are evaluated immediately
  why: It expects the epoch from before the expression is evaluated.
  errors: ["ConsumerGroupHeartbeatRequestTest.scala:200"]
  tests:
    - ConsumerGroupHeartbeatRequestTest.testConsumerGroupHeartbeatWithRegularExpression

- kind: DIFFERENCE
  line: The epoch grows by one, immediately, with each change of members or topics
  errors: ["ShareGroupHeartbeatRequestTest.scala:680"]
  tests:
    - ShareGroupHeartbeatRequestTest.testPartitionAssignmentWithChangingTopics

- kind: DIFFERENCE
  line: A fetch ignores `fetch.min.bytes` and the batch size
  why: It expects five ranges of one record, and gets one of five.
  errors: ["expected: <[AcquiredRecords(firstOffset=0, lastOffset=0,"]
  tests:
    - ShareFetchAcknowledgeRequestTest.testShareFetchRequestMultipleBatchesWithMaxRecordsAndBatchSize

- kind: DIFFERENCE
  line: Kafka begins to deliver smaller portions at half the limit
  errors: ["ShareConsumerTest.java:3791", "ShareConsumerTest.java:3848", "ShareConsumerTest.java:3980"]
  tests:
    - ShareConsumerTest.testFetchWithThrottledDelivery
    - ShareConsumerTest.testFetchWithThrottledDeliveryBatchesWithIncreasedDeliveryLimit
    - ShareConsumerTest.testFetchWithThrottledDeliveryValidateDeliveryCount

- kind: DIFFERENCE
  line: A record's last delivery is alone in its response
  why: With a limit of two deliveries, they expect all records together.
  errors: ["lastOffset=0, deliveryCount=2", "All records must be acknowledged"]
  tests:
    - ShareConsumerTest.testFetchWithThrottledDeliveryBatchesWithDecreasedDeliveryLimit
    - ShareFetchAcknowledgeRequestTest.testShareAcknowledgeRequestMaxDeliveryAttemptExhausted

- kind: DIFFERENCE
  line: The leader archives transaction markers
  errors: ["Failed to consume abort transaction and marker offset"]
  tests:
    - ShareConsumerTest.testAlterReadCommittedToReadUncommittedIsolationLevelWithRejectAck
    - ShareConsumerTest.testAlterReadCommittedToReadUncommittedIsolationLevelWithReleaseAck

- kind: DIFFERENCE
  line: Tools list a partition from the group's first fetch, with its current start offset
  errors: ["expected: <null> but was: <SharePartitionOffsetInfo"]
  tests:
    - ShareConsumerTest.testDescribeShareGroupOffsetsForEmptySharePartition

- kind: DIFFERENCE
  line: This page compares the large broker with Apache Kafka 4.4.0
  why: These tests of 4.3.1 expect other exceptions than the client of 4.4.0 throws for a lost connection.
  onKafkaToo: true
  errors:
    - "but was: <org.apache.kafka.common.errors.NetworkException>"
    - "but was: <org.apache.kafka.common.errors.DisconnectException>"
    - "but was: <org.apache.kafka.common.errors.UnknownServerException>"
  tests:
    - ShareConsumerTest.testLeaderRestartWithoutLeadershipChangeExplicitAcknowledgementAsync
    - ShareConsumerTest.testLeaderRestartWithoutLeadershipChangeExplicitAcknowledgementSync
    - ShareConsumerTest.testLeaderRestartWithoutLeadershipChangeImplicitAcknowledgement

- kind: DIFFERENCE
  line: This page compares the large broker with Apache Kafka 4.4.0
  why: Kafka marks it as flaky (KAFKA-18031), so neither result can be expected. It counts as a failure.
  skip: true
  tests:
    - PlaintextConsumerTest.testAsyncConsumerCloseLeavesGroupOnInterrupt

- kind: DIFFERENCE
  line: A request can succeed within a millisecond
  why: They expect a timeout after 1 ms, so their result depends on the machine's speed. They count as failures.
  skip: true
  tests:
    - DescribeConsumerGroupTest.testDescribeGroupMembersWithShortInitializationTimeout
    - DescribeConsumerGroupTest.testDescribeGroupOffsetsWithShortInitializationTimeout
    - DescribeConsumerGroupTest.testDescribeGroupStateWithShortInitializationTimeout
    - DescribeConsumerGroupTest.testDescribeGroupWithShortInitializationTimeout

- kind: DIFFERENCE
  line: For a topic that does not exist, or whose name is too long for a move, the errors differ
  errors: ["PlaintextAdminIntegrationTest.scala:763", "Expected InvalidTopicException"]
  tests:
    - PlaintextAdminIntegrationTest.testAlterReplicaLogDirs
    - PlaintextAdminIntegrationTest.testLongTopicNames

- kind: DIFFERENCE
  line: Every node is both a broker and a voter
  why: They kill two coordinators, and allow three seconds. If those are two nodes, they need ZooKeeper, whose sessions last six.
  skip: true
  tests:
    - ConsumerBounceTest.testAsyncClose
    - ConsumerBounceTest.testClassicClose

- kind: WORDING
  line: Many error messages have other words
  errors:
    - "expected: <GroupId can't be empty.>"
    - "expected: <Cannot upgrade classic group"
    - "PlaintextConsumerAssignorsTest.scala:260"
    - "expected: <One or more records have been rejected"
  tests:
    - ConsumerGroupHeartbeatRequestTest.testEmptyConsumerGroupId
    - ConsumerProtocolMigrationTest.testOnlineMigrationWithNonEmptyUserDataInAssignment
    - PlaintextConsumerAssignorsTest.testRemoteAssignorInvalid
    - ProduceRequestTest.testProduceWithTimestampTooNew
    - ProduceRequestTest.testProduceWithTimestampTooOld

- kind: INTERNALS
  line: none of the classes of Kafka's server
  why: They read Kafka's registry of metrics.
  errors: ["reaches into Kafka's BrokerServer.metrics", "ProduceRequestTest.java:191", "verifyYammerMetricCount"]
  tests:
    - ConsumerIntegrationTest.testSingleCoordinatorOwnershipAfterPartitionReassignment
    - PlaintextConsumerTest.testAsyncConsumerQuotaMetricsNotCreatedIfNoQuotasConfigured
    - PlaintextConsumerTest.testClassicConsumerQuotaMetricsNotCreatedIfNoQuotasConfigured
    - ProduceRequestTest.testCorruptLz4ProduceRequest
    - ShareConsumerTest.testRenewAcknowledgementInvalidStateRecord
    - ShareConsumerTest.testRenewAcknowledgementNoResultInPoll
    - ShareConsumerTest.testRenewAcknowledgementOnCommitSync
    - ShareConsumerTest.testRenewAcknowledgementOnPoll

- kind: INTERNALS
  line: none of the classes of Kafka's server
  why: They call its logs, its coordinators or its controller, or read the memory of a stopped broker.
  errors: ["reaches into Kafka's", "getPartitionLeaderEndpoint"]
  tests:
    - ConsumerBounceTest.testAsyncConsumerSeekAndCommitWithBrokerFailures
    - ConsumerBounceTest.testClassicConsumerSeekAndCommitWithBrokerFailures
    - LogOffsetTest.testFetchOffsetByTimestampForMaxTimestampAfterTruncate
    - LogOffsetTest.testFetchOffsetByTimestampForMaxTimestampWithEmptyLog
    - LogOffsetTest.testFetchOffsetByTimestampForMaxTimestampWithUnorderedTimestamps
    - LogOffsetTest.testGetOffsetsAfterDeleteRecords
    - LogOffsetTest.testGetOffsetsBeforeEarliestTime
    - LogOffsetTest.testGetOffsetsBeforeLatestTime
    - PlaintextAdminIntegrationTest.testCreateTopicsReturnsConfigs
    - PlaintextAdminIntegrationTest.testElectPreferredLeaders
    - PlaintextAdminIntegrationTest.testGroupConfigEvaluatedAfterBrokerRestart
    - PlaintextAdminIntegrationTest.testNullConfigs

- kind: INTERNALS
  line: none of the classes of Kafka's server
  why: Tests of 4.3.1 call methods of Kafka's server that 4.4.0 has changed.
  errors: ["NoSuchMethodError"]
  tests:
    - ProducerFailureHandlingTest.testCannotSendToInternalTopic
    - ProducerSendWhileDeletionTest.testSendWithRecreatedTopic
    - ProducerSendWhileDeletionTest.testSendWithTopicDeletionMidWay

- kind: MISSING
  line: fetch sessions (KIP-227)
  why: They ask for a session as a consumer.
  errors: ["to create a new incremental fetch session", "verifyFetchSessionErrors"]
  tests:
    - FetchRequestTest.testCreateIncrementalFetchWithPartitionsInErrorV12
    - FetchRequestTest.testEpochValidationWithinFetchSession
    - FetchRequestTest.testEpochValidationWithinFetchSessionV12

- kind: MISSING
  line: fetching from followers
  why: After the leader's answers, they expect records from a follower.
  errors: ["FetchRequestTest.scala:288"]
  tests:
    - FetchRequestTest.testCurrentEpochValidation
    - FetchRequestTest.testCurrentEpochValidationV12

- kind: MISSING
  line: Tiered storage
  errors: ["setUpRemoteLogTopics"]
  tests:
    - GetOffsetShellTest.testGetOffsetsByEarliestLocalSpec
    - GetOffsetShellTest.testGetOffsetsByEarliestTieredSpec
    - GetOffsetShellTest.testGetOffsetsByLatestTieredSpec

- kind: MISSING
  line: Quotas on request time, connections or new partitions
  why: A quota for an IP address is one on connections.
  errors:
    - "A quota is for a user, a client-id or both"
    - "ClientQuotasRequestTest.java:128"
    - "ClientQuotasRequestTest.java:144"
    - "entries={ip="
    - "ClientQuotasRequestTest.java:370"
    - "This broker has the quotas"
  tests:
    - ClientQuotasRequestTest.testAlterClientQuotasBadIp
    - ClientQuotasRequestTest.testAlterClientQuotasInvalidEntityCombination
    - ClientQuotasRequestTest.testAlterClientQuotasRequest
    - ClientQuotasRequestTest.testAlterClientQuotasRequestValidateOnly
    - ClientQuotasRequestTest.testAlterIpQuotasRequest
    - ClientQuotasRequestTest.testDescribeClientQuotasInvalidFilterCombination
    - ClientQuotasRequestTest.testDescribeClientQuotasMatchExact
    - ClientQuotasRequestTest.testDescribeClientQuotasMatchPartial
    - PlaintextAdminIntegrationTest.testCreatePartitionWithOptionRetryOnQuotaViolation

- kind: MISSING
  line: Admin rejects settings that are not in
  why: It expects every setting of Kafka's broker.
  errors: ["expected: <354>"]
  tests:
    - PlaintextAdminIntegrationTest.testDescribeAndAlterConfigs

- kind: MISSING
  line: TLS and SASL settings cannot change at run time
  errors: ["Unknown broker config name: listener.name.internal.ssl"]
  tests:
    - ConfigCommandIntegrationTest.testDynamicBrokerConfigUpdateUsingKraft
    - ConfigCommandIntegrationTest.testUpdatePerBrokerConfigWithListenerNameInKRaftThenShouldSuccessful

- kind: MISSING
  line: Loggers and client metrics have no settings
  errors:
    - "BROKER_LOGGER"
    - "Unknown resource type"
    - "ConfigCommandIntegrationTest.java:818"
    - "ConfigCommandIntegrationTest.java:193"
  tests:
    - ConfigCommandIntegrationTest.testBrokerLoggerConfigUpdate
    - ConfigCommandIntegrationTest.testClientMetricsConfigUpdate
    - ConfigCommandIntegrationTest.testIntervalMsParser
    - ConfigCommandIntegrationTest.testNullStatusOnKraftCommandAlterClientMetrics
    - PlaintextAdminIntegrationTest.testDescribeConfigsForLog4jLogLevels
    - PlaintextAdminIntegrationTest.testIncrementalAlterConfigsForLog4jLogLevels
    - PlaintextAdminIntegrationTest.testIncrementalAlterConfigsForLog4jLogLevelsCanResetLoggerToCurrentRoot
    - PlaintextAdminIntegrationTest.testIncrementalAlterConfigsForLog4jLogLevelsCanSetToRootLogger
    - PlaintextAdminIntegrationTest.testIncrementalAlterConfigsForLog4jLogLevelsDoesNotWorkWithInvalidConfigs
    - PlaintextAdminIntegrationTest.testListClientMetricsResources
    - PlaintextAdminIntegrationTest.testListConfigResources

- kind: MISSING
  line: Groups have none for the interval between assignments
  errors: ["DynamicGroupConfigIntegrationTest.java:44", "DynamicGroupConfigIntegrationTest.java:166"]
  tests:
    - DynamicGroupConfigIntegrationTest.testDescribeGroupConfigSynonymsWithBrokerSynonym
    - DynamicGroupConfigIntegrationTest.testDescribeGroupConfigSynonymsWithStaticBrokerConfig

- kind: MISSING
  line: '`transaction.version` is always 2'
  errors: ["TransactionsExpirationTest.java:243"]
  tests:
    - TransactionsExpirationTest.testTransactionAfterProducerIdExpiresWithTV1

- kind: MISSING
  line: A running broker does not move a replica between its directories
  errors: ["Failed to alter dir"]
  tests:
    - ReassignPartitionsCommandTest.testAlterLogDirReassignmentThrottle
    - ReassignPartitionsCommandTest.testLogDirReassignment

- kind: MISSING
  line: A running broker does not move a replica between its directories
  why: It passes by chance if the replica is in that directory already.
  skip: true
  tests:
    - PlaintextAdminIntegrationTest.testAlterLogDirsAfterDeleteRecords

- kind: MISSING
  line: racks are ignored, and you cannot add assignors
  errors: ["should be assigned to topic partition"]
  tests:
    - ConsumerIntegrationTest.testRackAwareAssignment

- kind: MISSING
  line: There is no share coordinator for FindCoordinator to find, and no `__share_group_state`
  errors: ["ShareConsumerTest.java:3599", "ShareConsumerTest.java:3672"]
  tests:
    - ShareConsumerTest.testSharePartitionLagOnGroupCoordinatorMovement
    - ShareConsumerTest.testSharePartitionLagOnShareCoordinatorMovement

- kind: MISSING
  line: Groups with `group.protocol=streams`
  why: These variants use that protocol. Each would wait for a minute or more, and they cannot run at the same time.
  skip: true
  tests:
    - EosIntegrationTest.shouldBeAbleToCommitMultiplePartitionOffsets[2]
    - EosIntegrationTest.shouldBeAbleToCommitToMultiplePartitions[2]
    - EosIntegrationTest.shouldBeAbleToPerformMultipleTransactions[2]
    - EosIntegrationTest.shouldBeAbleToRestartAfterClose[2]
    - EosIntegrationTest.shouldBeAbleToRunWithEosEnabled[2]
    - EosIntegrationTest.shouldBeAbleToRunWithTwoSubtopologiesAndMultiplePartitions[2]
    - EosIntegrationTest.shouldBeAbleToRunWithTwoSubtopologies[2]
    - EosIntegrationTest.shouldCheckpointRestoredOffsetsWhenClosingCleanDuringRestoring[3,4]
    - EosIntegrationTest.shouldCommitCorrectOffsetIfInputTopicIsTransactional[2]
    - EosIntegrationTest.shouldNotCommitActiveTasksWithPendingInputIfRevokedTaskDidNotMakeProgress[2]
    - EosIntegrationTest.shouldNotViolateEosIfOneTaskFailsWithState[3,4]
    - EosIntegrationTest.shouldNotViolateEosIfOneTaskFails[3,4]
    - EosIntegrationTest.shouldNotViolateEosIfOneTaskGetsFencedUsingIsolatedAppInstances[3,4]
    - EosIntegrationTest.shouldWriteLatestOffsetsToCheckpointOnShutdown[3,4]
    - RestoreIntegrationTest.shouldInvokeUserDefinedGlobalStateRestoreListener[1]
    - RestoreIntegrationTest.shouldProcessDataFromStoresWithLoggingDisabled[1]
    - RestoreIntegrationTest.shouldRecordRestoreMetrics[1]
    - RestoreIntegrationTest.shouldRecycleStateFromStandbyTaskPromotedToActiveTaskAndNotRestore[1]
    - RestoreIntegrationTest.shouldRestoreNullRecord[1]
    - RestoreIntegrationTest.shouldRestoreStateFromChangelogTopic[1]
    - RestoreIntegrationTest.shouldRestoreStateFromSourceTopicForGlobalTable[1]
    - RestoreIntegrationTest.shouldRestoreStateFromSourceTopicForReadOnlyStore[1]
    - RestoreIntegrationTest.shouldSuccessfullyStartWhenLoggingDisabled[1]

- kind: MISSING
  line: Groups with `group.protocol=streams`
  errors:
    - "ConfigCommandIntegrationTest.java:345"
    - "ConfigCommandIntegrationTest.java:380"
    - "ConfigCommandIntegrationTest.java:460"
    - "ConfigCommandIntegrationTest.java:314"
    - "ConfigCommandIntegrationTest.java:424"
    - "ConfigCommandIntegrationTest.java:296"
    - "Waiting for listing groups to return all groups"
    - "does not support the STREAMS group protocol"
  tests:
    - ConfigCommandIntegrationTest.testAlterStreamsGroupHeartbeatInterval
    - ConfigCommandIntegrationTest.testAlterStreamsGroupNumOfStandbyReplicas
    - ConfigCommandIntegrationTest.testAlterStreamsGroupNumWarmupReplicas
    - ConfigCommandIntegrationTest.testAlterStreamsGroupSessionTimeout
    - ConfigCommandIntegrationTest.testAlterStreamsGroupTaskOffsetInterval
    - ConfigCommandIntegrationTest.testDescribeStreamsGroupConfigs
    - GroupsCommandTest.testGroupCommand
    - PlaintextAdminIntegrationTest.testAlterStreamsGroupOffsets
    - PlaintextAdminIntegrationTest.testDeleteStreamsGroupOffsets
    - PlaintextAdminIntegrationTest.testDeleteStreamsGroups
    - PlaintextAdminIntegrationTest.testDescribeStreamsGroups
    - PlaintextAdminIntegrationTest.testDescribeStreamsGroupsForStatelessTopology
    - PlaintextAdminIntegrationTest.testDescribeStreamsGroupsNotReady
    - PlaintextAdminIntegrationTest.testDescribeStreamsGroupsWithTopologyDescription
    - PlaintextAdminIntegrationTest.testListGroups
    - PlaintextAdminIntegrationTest.testListStreamsGroupOffsets
