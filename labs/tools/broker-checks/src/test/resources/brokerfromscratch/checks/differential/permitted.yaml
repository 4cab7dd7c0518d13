# What may differ between Apache Kafka's answers and ours, and why. An entry is one field:
#   apis    names as in ApiKeys; none for all               path    of the field; [*] any element of a list, [a|b] one of these
#   kafka   regular expression of Kafka's value, as JSON; `absent` for nothing       ours    the same of ours
#   when    regular expression that the question's text must contain; it is one line: number, api, version, remarks, body
#   reason  why it may differ
#   rare    true if a run of 500 seeds may do without it; any other entry that such a run does not need is an error
#   ends    true if the brokers hold different records from there on: the history ends
# Before the comparison, without an entry: lists of things with a key are compared by key, because no order of them is promised;
# topic ids, producer ids, cluster ids, ports, folders, sizes of the disk and the present time are compared as words (OwnWords).

# ---- messages: in our own words; programs go by the code ----
- {path: 'body.responses[*].errorMessage', kafka: '".*"|null', ours: '".*"|null', reason: 'Messages are in our own words; programs go by the code.'}
- {path: 'body.topics[*].errorMessage', kafka: '".*"|null', ours: '".*"|null', reason: 'Messages are in our own words; programs go by the code.'}
- {path: 'body.results[*].errorMessage', kafka: '".*"', ours: '".*"', reason: 'Messages are in our own words; programs go by the code.'}
- {apis: [DELETE_ACLS], path: 'body.filterResults[*].errorMessage', kafka: '".*"', ours: '".*"', reason: 'Messages are in our own words; programs go by the code.'}
- {path: 'body.responses[*].partitionResponses[*].errorMessage', kafka: '".*"|null', ours: '".*"|null', reason: 'Messages are in our own words; programs go by the code.'}
- {path: 'body.responses[*].partitionResponses[*].recordErrors[*].batchIndexErrorMessage', kafka: '".*"|null', ours: '".*"|null', reason: 'Messages are in our own words; programs go by the code.'}
- {path: 'body.results[*].configs[*].documentation', kafka: '".*"', ours: '".*"', reason: 'Messages are in our own words; programs go by the code.'}

# ---- ApiVersions ----
- apis: [API_VERSIONS]
  path: body.apiKeys[*]
  kafka: '\{"apiKey":(38|39|40|41|57|64|71|72|80|81|83|86|87|88|89|93|94),.*'
  ours: absent
  reason: REQUESTS.md lists these as not supported. All others must be the same, with the same versions.
- {apis: [API_VERSIONS], path: 'body.finalizedFeatures[*]', kafka: '\{"name":"(?!transaction|group|share|metadata).*', ours: absent, reason: 'Our only features are transaction.version, group.version, share.version and metadata.version.'}
- {apis: [API_VERSIONS], path: 'body.supportedFeatures[*]', kafka: '\{"name":"(?!transaction|group|share|metadata).*', ours: absent, reason: 'Our only features are transaction.version, group.version, share.version and metadata.version.'}
- {apis: [API_VERSIONS], path: 'body.finalizedFeatures[share.version].maxVersionLevel', kafka: '2', ours: '1', reason: 'Level 2 adds dead-letter topics, which we do not have.'}
- {apis: [API_VERSIONS], path: 'body.finalizedFeatures[share.version].minVersionLevel', kafka: '2', ours: '1', reason: 'Level 2 adds dead-letter topics, which we do not have.'}
- {apis: [API_VERSIONS], path: 'body.supportedFeatures[share.version].maxVersion', kafka: '2', ours: '1', reason: 'Level 2 adds dead-letter topics, which we do not have.'}
- {apis: [API_VERSIONS], path: body.finalizedFeaturesEpoch, kafka: '\d+', ours: '1', reason: 'The levels of our features never change; Kafka sends an offset of its metadata.'}
- {apis: [API_VERSIONS], path: 'body.supportedFeatures[*].minVersion', kafka: '0', ours: '1', reason: 'Our features cannot be turned off.'}
- {apis: [API_VERSIONS], path: 'body.supportedFeatures[*]', kafka: absent, ours: '\{"name":"(transaction|group|share).*', reason: 'Before version 4, Kafka leaves out features whose lowest level is 0. Ours is 1.'}

# ---- reassignments and web consoles ----
- {apis: [API_VERSIONS], path: 'body.supportedFeatures[metadata.version].minVersion', kafka: '7', ours: '33', reason: 'We have one metadata version.'}
- {apis: [ALTER_PARTITION_REASSIGNMENTS], path: 'body.responses[*].partitions[*].errorMessage', kafka: '".*"', ours: '".*"|null', reason: 'Messages are in our own words; programs go by the code.'}
- {apis: [DESCRIBE_QUORUM], path: 'body.topics[*].partitions[*].highWatermark', kafka: '\d+', ours: '\d+', reason: 'The two metadata logs have different records.'}
- {apis: [DESCRIBE_QUORUM], path: 'body.topics[*].partitions[*].currentVoters[*].logEndOffset', kafka: '\d+', ours: '\d+', reason: 'The two metadata logs have different records.'}
- {apis: [DESCRIBE_QUORUM], path: 'body.topics[*].partitions[*].leaderEpoch', kafka: '\d+', ours: '0', reason: 'A single broker of ours holds no election.'}
- {apis: [DESCRIBE_QUORUM], path: 'body.nodes[*].listeners[CONTROLLER]', kafka: '\{.*', ours: absent, reason: 'A single broker of ours has no listener for other voters, and names the one for clients.'}
- {apis: [DESCRIBE_QUORUM], path: 'body.nodes[*].listeners[PLAINTEXT]', kafka: absent, ours: '\{.*', reason: 'A single broker of ours has no listener for other voters, and names the one for clients.'}
- {apis: [LIST_CONFIG_RESOURCES], path: 'body.configResources[8*|16*]', kafka: '\{.*', ours: absent, reason: 'Loggers and client metrics have no settings here.'}

# ---- Produce ----
- apis: [PRODUCE]
  path: body.responses[*].partitionResponses[*].logStartOffset
  kafka: '-1'
  ours: '\d+'
  reason: Where a batch is refused, we say where the log starts; Kafka does so for some errors only. No client reads it there.
- apis: [PRODUCE]
  path: body.responses[*].partitionResponses[*].errorCode
  kafka: '-1|2|3|53|76|87|100'
  ours: '21'
  when: '"acks":(-2|2|32767)'
  reason: We refuse a request with impossible acks immediately; Kafka looks for unknown partitions and broken batches before that.
- apis: [PRODUCE]
  path: body.responses[*].partitionResponses[*].errorCode
  kafka: '53'
  ours: '\d+'
  when: '"transactional"'
  reason: Kafka refuses the whole request if one batch is transactional and no transactional id is given. We refuse that batch alone.
  ends: true
- {apis: [PRODUCE], path: 'body.responses[*].partitionResponses[*].baseOffset', kafka: '-1', ours: '\d+', when: '"transactional"', reason: 'Kafka refuses the whole request if one batch is transactional and no transactional id is given.', ends: true}
- apis: [PRODUCE]
  path: body.responses[*].partitionResponses[*].errorCode
  kafka: '47'
  ours: '87'
  when: '"epoch":-'
  reason: A negative producer epoch is a malformed batch for us; Kafka takes it for an old producer's.
  rare: true
- apis: [PRODUCE]
  path: outcome
  kafka: '"(no answer|closed|answered)"'
  ours: '"(answered|closed)"'
  when: '"records":null'
  ends: true
  reason: 'Kafka''s handler fails over records that are null, and never answers. We answer INVALID_RECORD.'
- {apis: [PRODUCE], path: body, kafka: 'absent|\{.*', ours: 'absent|\{.*', when: '"records":null', reason: 'Kafka''s handler fails over records that are null, and never answers. We answer INVALID_RECORD.'}
- apis: [PRODUCE]
  path: body.responses[*].partitionResponses[*].errorCode
  kafka: '2|87|76'
  ours: '3|100|17'
  reason: We look whether the partition exists before we look at its batch; Kafka reads the first bytes of batches before.
- apis: [PRODUCE]
  path: body.responses[*].partitionResponses[*].errorCode
  kafka: '\d+'
  ours: '\d+'
  when: '"broken":\["[^"]*","'
  reason: Of two mistakes, each side names one; which one is not promised.
  ends: true
  rare: true

- apis: [PRODUCE]
  path: body.responses[*].partitionResponses[*].errorCode
  kafka: '-1|2'
  ours: '\d+'
  when: '"broken":\[[^]]*"(codec [57]|magic|length)'
  reason: 'Kafka reads the heads of all batches first, and if one has an unknown codec or magic or an impossible length it refuses the request whole, codecs with UNKNOWN_SERVER_ERROR. We refuse that partition alone.'
  ends: true
- {apis: [PRODUCE], path: 'body.responses[*].partitionResponses[*].baseOffset', kafka: '-1', ours: '\d+', when: '"broken":\[[^]]*"(codec [57]|magic|length)', reason: 'Kafka reads the heads of all batches first, and if one has an unknown codec or magic or an impossible length it refuses the request whole, codecs with UNKNOWN_SERVER_ERROR. We refuse that partition alone.', ends: true, rare: true}
- {apis: [PRODUCE], path: outcome, kafka: '"(closed|silence)"', ours: '"(closed|silence)"', when: '"acks":0.*("broken"|"transactional"|"epoch":-)', reason: 'With acks=0, whether a batch was refused shows only in whether the connection is closed: see the entries about broken and transactional batches, and negative epochs.', ends: true, rare: true}

- {apis: [PRODUCE], path: 'body.responses[*].partitionResponses[*].errorCode', kafka: '0', ours: '87|32', when: '"broken":\[[^]]*"(garbage behind|log append time|offset delta|bytes behind|record attributes|headers|max timestamp|last offset|count|record length|key length|value length|delete horizon|unused|leader epoch|base offset)', reason: 'Batches are looked at more strictly than by Kafka, which mends them (DIFFERENCES.md).', ends: true, rare: true}
- {apis: [PRODUCE], path: 'body.responses[*].partitionResponses[*].baseOffset', kafka: '\d+', ours: '-1', when: '"broken":\[[^]]*"(garbage behind|log append time|offset delta|bytes behind|record attributes|headers|max timestamp|last offset|count|record length|key length|value length|delete horizon|unused|leader epoch|base offset)', reason: 'Batches are looked at more strictly than by Kafka, which mends them (DIFFERENCES.md).', ends: true, rare: true}
- {apis: [PRODUCE], path: 'body.responses[*].partitionResponses[*].logAppendTimeMs', kafka: '\d{13}', ours: '-1', when: '"producer"', reason: 'A duplicate. Kafka puts the largest timestamp of the batch that it remembers into this field even where producers set the time, and no client reads it then.'}
- {apis: [PRODUCE], path: 'body.responses[*].partitionResponses[*].errorCode', kafka: '87', ours: '2', when: '"magic":[01]|"broken":\["cut', reason: 'What is shorter than the header of a batch is broken for us. Kafka says INVALID_RECORD: because its format is old, or because there is no whole batch.'}

- {apis: [PRODUCE], path: 'body.responses[*].partitionResponses[*].errorCode', kafka: '2', ours: '87', when: '"broken":\[[^]]*\]\},\{', reason: 'Two batches, and the first is broken: of two mistakes, each side names one.', rare: true}
- {apis: [PRODUCE], path: 'body.responses[*].partitionResponses[*].errorCode', kafka: '87', ours: '10', when: '"records":\[\{[^]]*\},\{', reason: 'Two batches, and too large: of two mistakes, each side names one.', rare: true}
- {apis: [PRODUCE], path: 'body.responses[*].partitionResponses[*].errorCode', kafka: '0|32', ours: '87', when: '"epoch":-', reason: 'A producer id without an epoch is a malformed batch for us; Kafka looks at the records, and stores them.', ends: true}
- {apis: [PRODUCE], path: 'body.responses[*].partitionResponses[*].recordErrors[*]', kafka: '\{.*', ours: absent, when: '"epoch":-', reason: 'A producer id without an epoch is a malformed batch for us; Kafka looks at the records, and stores them.', rare: true}
- {apis: [PRODUCE], path: 'body.responses[*].partitionResponses[*].baseOffset', kafka: '\d+', ours: '-1', when: '"epoch":-', reason: 'A producer id without an epoch is a malformed batch for us; Kafka stores it.', ends: true}

- {apis: [PRODUCE], path: 'body.responses[*].partitionResponses[*].errorCode', kafka: '0', ours: '19|49|53', when: '"transactional"', reason: 'A transactional batch is stored by Kafka if the request has a transactional id, even an empty one. We store none without the consent of its coordinator.', ends: true, rare: true}
- {apis: [PRODUCE], path: 'body.responses[*].partitionResponses[*].baseOffset', kafka: '\d+', ours: '-1', when: '"transactional"', reason: 'A transactional batch is stored by Kafka if the request has a transactional id, even an empty one. We store none without the consent of its coordinator.', ends: true, rare: true}
- {apis: [PRODUCE], path: 'body.responses[*].partitionResponses[*].logStartOffset', kafka: '\d+', ours: '-1', when: '"transactional"', reason: 'A transactional batch is stored by Kafka if the request has a transactional id, even an empty one. We store none without the consent of its coordinator.', ends: true, rare: true}

- {apis: [PRODUCE], path: 'body.responses[*].partitionResponses[*].errorCode', kafka: '32', ours: '0', when: '"at":-', reason: 'Every negative timestamp means that there is none, for us; for Kafka -1 alone does, and others are held against message.timestamp.before.max.ms.', ends: true, rare: true}
- {apis: [PRODUCE], path: 'body.responses[*].partitionResponses[*].baseOffset', kafka: '-1', ours: '\d+', when: '"at":-', reason: 'Every negative timestamp means that there is none, for us; for Kafka -1 alone does, and others are held against message.timestamp.before.max.ms.', ends: true, rare: true}
- {apis: [PRODUCE], path: 'body.responses[*].partitionResponses[*].recordErrors[*]', kafka: '\{.*', ours: absent, when: '"at":-', reason: 'Every negative timestamp means that there is none, for us; for Kafka -1 alone does, and others are held against message.timestamp.before.max.ms.', ends: true, rare: true}

# ---- Fetch ----
- {apis: [FETCH], path: body.sessionId, kafka: '[1-9][0-9]*', ours: '0', when: '"sessionEpoch":(0|"next")', reason: 'We keep fetch sessions (KIP-227) only for followers. A client that asks for one and is told 0 goes on with full fetches.'}
- {apis: [FETCH], path: body.errorCode, kafka: '71', ours: '70', when: '"sessionEpoch":"wrong"', reason: 'Kafka has a session and finds its epoch wrong; we have none, so the id is what is wrong. A client begins anew for either.'}
- apis: [FETCH]
  path: body.responses[*].partitions[*].errorCode
  kafka: '3|103'
  ours: '100'
  when: '"sessionEpoch":"next"'
  reason: A session of Kafka remembers the name of a topic id. If the topic was deleted since, it speaks of the name (unknown, or with another id); without a session the id is unknown. A client asks for metadata after either.
- {apis: [FETCH], path: 'body.responses[*].partitions[*].abortedTransactions', kafka: 'null', ours: '\[\]', when: '"isolationLevel":1|"sessionEpoch":"next"', reason: 'Both say that nothing was aborted. To a reader of committed records Kafka says null if the first batch did not fit, or if it failed where we do not; to anybody, if it finds only while it reads that another topic has the name.'}


- {apis: [FETCH], path: 'body.responses[*].partitions[* again *]', kafka: absent, ours: '.*"errorCode":42,.*', when: '"isolationLevel":(-|[2-9]|\d\d)', reason: 'A request that is refused whole is refused for each partition as often as it names it.'}

- {apis: [FETCH], path: outcome, kafka: '"no answer"', ours: '"answered"', when: '"topicId":"AAAAAAAAAAAAAAAAAAAAAA"', reason: 'Kafka fails over the topic id that stands for none, if it waits for others even without an answer.', rare: true}
- {apis: [FETCH], path: body, kafka: absent, ours: '\{.*', when: '"topicId":"AAAAAAAAAAAAAAAAAAAAAA"', reason: 'Kafka fails over the topic id that stands for none, if it waits for others even without an answer.', rare: true}
- {apis: [FETCH], path: body.sessionId, kafka: '-?\d+', ours: '0', when: '"topicId":"AAAAAAAAAAAAAAAAAAAAAA"', reason: 'Kafka fails over the topic id that stands for none, with UNKNOWN_SERVER_ERROR, and repeats the session id it was asked with.', rare: true}
- {apis: [FETCH], path: body.errorCode, kafka: '-1', ours: '0', when: '"topicId":"AAAAAAAAAAAAAAAAAAAAAA"', reason: 'Kafka fails over the topic id that stands for none, with UNKNOWN_SERVER_ERROR; we say UNKNOWN_TOPIC_ID for that topic alone.'}
- {apis: [FETCH], path: 'body.responses[*]', kafka: absent, ours: '\{.*', when: '"topicId":"AAAAAAAAAAAAAAAAAAAAAA"', reason: 'Kafka fails over the topic id that stands for none, with UNKNOWN_SERVER_ERROR; we say UNKNOWN_TOPIC_ID for that topic alone.'}
- {apis: [FETCH], path: 'body.responses[*]', kafka: absent, ours: '.*"partitions":\[\]\}', reason: 'A topic of which no partition was asked for is in our answer, without partitions; Kafka leaves it out.'}
- {apis: [FETCH], path: 'body.responses[*].partitions[*].abortedTransactions', kafka: 'null', ours: '\[\]', when: '"replicaId":(?!-[12][,}])', reason: 'A follower that holds no replica gets an error from both, but not with the same empty fields.', rare: true}
- {apis: [FETCH], path: 'body.responses[*].partitions[*].errorCode', kafka: '6|75', ours: '0|1', when: '"replicaId":(?!-[12][,}])', reason: 'Kafka refuses a follower that is none of the other replicas, and we can serve it.', rare: true}
- {apis: [FETCH], path: 'body.responses[*].partitions[*].highWatermark', kafka: '-1', ours: '\d+', when: '"replicaId":(?!-[12][,}])', reason: 'Kafka refuses a follower that is none of the other replicas, and we can serve it.', rare: true}
- {apis: [FETCH], path: 'body.responses[*].partitions[*].lastStableOffset', kafka: '-1', ours: '\d+', when: '"replicaId":(?!-[12][,}])', reason: 'Kafka refuses a follower that is none of the other replicas, and we can serve it.', rare: true}
- {apis: [FETCH], path: 'body.responses[*].partitions[*].logStartOffset', kafka: '-1', ours: '\d+', when: '"replicaId":(?!-[12][,}])', reason: 'Kafka refuses a follower that is none of the other replicas, and we can serve it.', rare: true}
- {apis: [FETCH], path: 'body.responses[*].partitions[*].currentLeader', kafka: '\{.*', ours: 'absent', when: '"replicaId":(?!-[12][,}])', reason: 'Kafka refuses a follower that is none of the other replicas, and we can serve it.', rare: true}
- {apis: [FETCH], path: 'body.responses[*].partitions[*].records[*]', kafka: 'absent', ours: '\{.*', when: '"replicaId":(?!-[12][,}])', reason: 'Kafka refuses a follower that is none of the other replicas, and we can serve it.', rare: true}
- {apis: [FETCH], path: 'body.responses[*].partitions[*].errorCode', kafka: '1', ours: '0', when: '"lastFetchedEpoch":[1-9]', reason: 'For an epoch after its own, Kafka says OFFSET_OUT_OF_RANGE, and we name our last epoch.', rare: true}
- {apis: [FETCH], path: 'body.responses[*].partitions[*].highWatermark', kafka: '-1', ours: '\d+', when: '"lastFetchedEpoch":[1-9]', reason: 'For an epoch after its own, Kafka says OFFSET_OUT_OF_RANGE, and we name our last epoch.', rare: true}
- {apis: [FETCH], path: 'body.responses[*].partitions[*].lastStableOffset', kafka: '-1', ours: '\d+', when: '"lastFetchedEpoch":[1-9]', reason: 'For an epoch after its own, Kafka says OFFSET_OUT_OF_RANGE, and we name our last epoch.', rare: true}
- {apis: [FETCH], path: 'body.responses[*].partitions[*].logStartOffset', kafka: '-1', ours: '\d+', when: '"lastFetchedEpoch":[1-9]', reason: 'For an epoch after its own, Kafka says OFFSET_OUT_OF_RANGE, and we name our last epoch.', rare: true}
- {apis: [FETCH], path: 'body.responses[*].partitions[*].divergingEpoch', kafka: 'absent', ours: '\{.*', when: '"lastFetchedEpoch":[1-9]', reason: 'For an epoch after its own, Kafka says OFFSET_OUT_OF_RANGE, and we name our last epoch.', rare: true}

# ---- ListOffsets ----
- {apis: [LIST_OFFSETS], path: 'body.topics[*].partitions[*].offset', kafka: '\d+', ours: '-1|\d+', when: '"timestamp":-3', reason: 'The record with the largest timestamp was deleted, it lies before the log start. Kafka names it as long as its segment is there; we name the largest of those that are left.', rare: true}
- {apis: [LIST_OFFSETS], path: 'body.topics[*].partitions[*].timestamp', kafka: '\d+', ours: '-1|\d+', when: '"timestamp":-3', reason: 'The record with the largest timestamp was deleted, it lies before the log start. Kafka names it as long as its segment is there; we name the largest of those that are left.', rare: true}
- {apis: [LIST_OFFSETS], path: 'body.topics[*].partitions[*].leaderEpoch', kafka: '\d+', ours: '-1|\d+', when: '"timestamp":-3', reason: 'The record with the largest timestamp was deleted, it lies before the log start. Kafka names it as long as its segment is there; we name the largest of those that are left.', rare: true}
- apis: [LIST_OFFSETS]
  path: body.topics[*].partitions[*].errorCode
  kafka: '-1'
  ours: '42'
  when: '"isolationLevel":(-|[2-9]|\d\d)'
  reason: 'An isolation level that does not exist is INVALID_REQUEST here. Kafka''s handler throws over it, and says UNKNOWN_SERVER_ERROR.'
- {apis: [FETCH], path: body.errorCode, kafka: '0|-1', ours: '42', when: '"isolationLevel":(-|[2-9]|\d\d)', reason: 'An isolation level that does not exist is INVALID_REQUEST here. Kafka''s handler throws when it first looks at it, if it does, and says UNKNOWN_SERVER_ERROR.'}
- {apis: [FETCH], path: body.sessionId, kafka: '\d+', ours: '-?\d+', when: '"isolationLevel":(-|[2-9]|\d\d)', reason: 'An isolation level that does not exist is INVALID_REQUEST here. Kafka''s handler throws when it first looks at it, if it does, and says UNKNOWN_SERVER_ERROR.'}
- {apis: [FETCH], path: 'body.responses[*].partitions[*].errorCode', kafka: '\d+|-1', ours: '42', when: '"isolationLevel":(-|[2-9]|\d\d)', reason: 'An isolation level that does not exist is INVALID_REQUEST here. Kafka''s handler throws when it first looks at it, if it does, and says UNKNOWN_SERVER_ERROR.'}
- {apis: [FETCH], path: 'body.responses[*]', kafka: '\{.*', ours: absent, when: '"isolationLevel":(-|[2-9]|\d\d)', reason: 'An isolation level that does not exist is INVALID_REQUEST here. Kafka''s handler throws when it first looks at it, if it does, and says UNKNOWN_SERVER_ERROR.'}

# ---- topics ----
- {apis: [METADATA], path: body.errorCode, kafka: '-1', ours: '42', when: '"name":null', reason: 'A topic with neither name nor id is INVALID_REQUEST here; Kafka fails over it, with UNKNOWN_SERVER_ERROR.'}
- {apis: [METADATA], path: 'body.topics[*].errorCode', kafka: '-1', ours: '42', when: '"name":null', reason: 'A topic with neither name nor id is INVALID_REQUEST here; Kafka fails over it, with UNKNOWN_SERVER_ERROR.'}

# ---- settings ----
- apis: [ALTER_CONFIGS, INCREMENTAL_ALTER_CONFIGS]
  path: body.responses[*].errorCode
  kafka: '0|42'
  ours: '40'
  when: '"resourceType":4'
  reason: A setting that no layer declares is refused by name; Kafka takes any for brokers, and goes on to what else is wrong.
  ends: true
- {apis: [ALTER_CONFIGS], path: outcome, kafka: '"no answer"', ours: '"answered"', when: 'one thing twice', reason: 'Kafka does not answer a request that names a resource twice; we reject each mention of it.'}
- {apis: [ALTER_CONFIGS], path: body, kafka: absent, ours: '\{.*', when: 'one thing twice', reason: 'Kafka does not answer a request that names a resource twice; we reject each mention of it.'}
- {apis: [ALTER_CONFIGS], path: 'body.responses[4*].errorCode', kafka: '40', ours: '0', when: '"resourceType":4', reason: 'With eligible leader replicas (KIP-966), Kafka does not let min.insync.replicas of the cluster go, which AlterConfigs would do.', ends: true, rare: true}
- {apis: [ALTER_CONFIGS, INCREMENTAL_ALTER_CONFIGS], path: 'body.responses[*].errorCode', kafka: '0|40', ours: '42', when: '"resourceType":(8|16)', reason: 'Loggers and client metrics have no settings here.'}
- {apis: [DESCRIBE_CONFIGS], path: 'body.results[*].errorCode', kafka: '0', ours: '42', when: '"resourceType":(8|16)', reason: 'Loggers and client metrics have no settings here.'}
- apis: [DESCRIBE_CONFIGS]
  path: body.results[4( 0?1)?( again .)?].configs[*]
  kafka: '\{.*'
  ours: absent
  reason: Kafka has settings of features that we do not have.
- {apis: [INCREMENTAL_ALTER_CONFIGS], path: 'body.responses[*].errorCode', kafka: '-1', ours: '\d+', ends: true, when: '"configOperation":(-1|4)', reason: 'An operation that does not exist is INVALID_REQUEST for its resource here; Kafka fails over the whole request, with UNKNOWN_SERVER_ERROR.'}
- {apis: [DESCRIBE_CONFIGS], path: 'body.results[*].configs[*].synonyms[log.flush.interval.ms*|log.retention.ms*|log.roll.jitter.ms*|log.roll.ms*]', kafka: absent, ours: '\{.*', reason: 'In Kafka these settings of a broker have no default of their own, because the same setting in another unit has one. We name theirs.'}
- {apis: [DESCRIBE_CONFIGS], path: 'body.results[4( 0?1)?( again .)?].configs[*].synonyms[*].source', kafka: '4|5', ours: '4|5', reason: 'Both were started with different server.properties, and their brokers have different defaults.'}
- {apis: [DESCRIBE_CONFIGS], path: 'body.results[4( 0?1)?( again .)?].configs[*].synonyms[*].value', kafka: '".*"|null', ours: '".*"|null', reason: 'Both were started with different server.properties, and their brokers have different defaults.'}
- {apis: [DESCRIBE_CONFIGS], path: 'body.results[4( 0?1)?( again .)?].configs[broker.id|controller.listener.names|controller.quorum.voters|offsets.topic.replication.factor|transaction.state.log.*|listener.security.protocol.map|process.roles|listeners|log.dir*|log.cleaner.enable].configSource', kafka: '[45]', ours: '[45]', reason: 'Both were started with different server.properties, and their brokers have different defaults.'}
- {apis: [DESCRIBE_CONFIGS], path: 'body.results[4( 0?1)?( again .)?].configs[broker.id|controller*|listener*|log.dir*|log.flush*|log.r*|offsets.topic*|transaction.state.log*|*cleaner*].value', kafka: '".*"|null', ours: '".*"|null', reason: 'Both were started with different server.properties, and their brokers have different defaults.'}
- {apis: [DESCRIBE_CONFIGS], path: 'body.results[4( 0?1)?( again .)?].configs[broker.session.timeout.ms].value', kafka: '"9000"', ours: '"3000"', reason: 'Our default is shorter.'}
- {apis: [DESCRIBE_CONFIGS], path: 'body.results[4( 0?1)?( again .)?].configs[listener*|log.cleaner*|producer.id.expiration.ms].readOnly', kafka: 'false', ours: 'true', reason: 'These settings cannot be changed while our broker runs.'}
- {apis: [DESCRIBE_CONFIGS], path: 'body.results[4( 0?1)?( again .)?].configs[ssl.*|sasl.*].readOnly', kafka: 'false', ours: 'true', reason: 'These settings cannot be changed while our broker runs.'}
- {apis: [DESCRIBE_CONFIGS], path: 'body.results[4( 0?1)?( again .)?].configs[offsets.topic.replication.factor|transaction.state.log.replication.factor|metadata.log.max.record.bytes.between.snapshots].configType', kafka: '4|5', ours: '3', reason: 'These numbers are of type INT here, not SHORT or LONG.'}
- {apis: [DESCRIBE_CONFIGS], path: 'body.results[4( 0?1)?( again .)?].configs[ssl.cipher.suites|ssl.enabled.protocols].configType', kafka: '7', ours: '2', reason: 'These lists are of type STRING here.'}
- {apis: [DESCRIBE_CONFIGS], path: 'body.results[4( 0?1)?( again .)?].configs[ssl.cipher.suites].value', kafka: '""', ours: 'null', reason: 'The default is no value here, not an empty list.'}
- {apis: [DESCRIBE_CONFIGS], path: 'body.results[4( 0?1)?( again .)?].configs[ssl.cipher.suites].synonyms[*]', kafka: '.*"value":"","source":5.*', ours: absent, reason: 'The default is no value here, not an empty list.'}
- {apis: [DESCRIBE_CONFIGS], path: 'body.results[*].configs[*].synonyms[broker.id*|compression.*.level|controller.quorum.voters*|log.cleaner.enable*|offsets.topic.replication.factor*|transaction.state.log*|listener*|log.local*|log.remote*|log*hours|log*minutes|log.dir|log.roll*|max.decompressed*]', kafka: '\{.*', ours: absent, reason: 'Kafka has these settings of brokers, for several units, for tiered storage or for compression; we have none of them.'}
- {apis: [CREATE_TOPICS], path: 'body.topics[*].errorCode', kafka: '42|17', ours: '44', when: '"numPartitions":\d{5}', reason: 'Of two mistakes, we name first that more than 10,000 partitions are asked for.', rare: true}
- {apis: [CREATE_TOPICS], path: 'body.topics[*]', kafka: absent, ours: '.*"errorCode":44,.*', when: '"numPartitions":\d{5}', reason: 'Of two mistakes, we name first that more than 10,000 partitions are asked for, once for every topic.', rare: true}
- {apis: [CREATE_TOPICS], path: 'body.topics[*].errorCode', kafka: '44', ours: '42', when: '"numPartitions":\d{5}', reason: 'Of two mistakes, we name a duplicate topic first, and only once.', rare: true}
- {apis: [CREATE_TOPICS], path: 'body.topics[* again *]', kafka: '.*"errorCode":44,.*', ours: 'absent', when: '"numPartitions":\d{5}', reason: 'Of two mistakes, we name a duplicate topic first, and only once.', rare: true}
- {apis: [DESCRIBE_CONFIGS], path: 'body.results[16*|32*].configs[interval.ms|match|metrics|*.assignment.interval.ms|streams.*|errors.*]', kafka: '\{.*', ours: absent, reason: 'Client metrics have no settings here, and groups have none for features that we lack.'}

- {apis: [INCREMENTAL_ALTER_CONFIGS], path: 'body.responses[*].errorCode', kafka: '42|40', ours: '40|42', when: '"configOperation":(-1|2|3|4)', reason: 'An operation that cannot be, and a setting that does not exist: of two mistakes, each side names one.', rare: true}
- {apis: [DESCRIBE_LOG_DIRS], path: 'body.results[*].topics[*].partitions[*].partitionSize', kafka: '\d+', ours: '\d+', reason: 'What DeleteRecords has freed is given back immediately here; Kafka keeps the segment until it looks at retention the next time.', rare: true}

- {apis: [INCREMENTAL_ALTER_CONFIGS], path: 'body.responses[4 0?1].errorCode', kafka: '40', ours: '0', when: '"name":"min.insync.replicas"', reason: 'Since eligible leader replicas (KIP-966), Kafka takes min.insync.replicas for topics and for the cluster only, not for one broker.', ends: true, rare: true}
- {apis: [INCREMENTAL_ALTER_CONFIGS], path: 'body.responses[4 0?1].errorMessage', kafka: '".*"', ours: 'null', when: '"name":"min.insync.replicas"', reason: 'Since eligible leader replicas (KIP-966), Kafka takes min.insync.replicas for topics and for the cluster only, not for one broker.', ends: true, rare: true}

- {apis: [DESCRIBE_CONFIGS], path: 'body.results[8*].configs[*]', kafka: '.*"configSource":6,.*', ours: absent, reason: 'Loggers and client metrics have no settings here.'}
- {apis: [METADATA], path: 'topics afterwards[__consumer_offsets]', kafka: '\d+', ours: absent, when: '"name":"__consumer_offsets"', reason: 'Kafka creates the internal topics of coordinators when a client asks for their metadata; here FindCoordinator creates them.', ends: true, rare: true}
