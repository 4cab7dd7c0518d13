# The routes through the course; the first one is the default. Tests compare the book and the timetables with them.
# `end` is the command that follows the last lab, and `shows` says what it does. `chapters` puts a chapter without a lab
# before a lab, and `then` lists what follows its end, in order. Saved progress that has finished a route
# with its `earlierLabs` stays finished.
routes:
- name: short
  title: the short route
  labs: ["02", "06", "07", "13", "17", "20"]
  end: demo --mine --brokers 3
  shows: three brokers run your code of all six labs, and the controller is killed
- name: applications
  title: the applications route
  labs: ["10", "12", "23", "41", "40", "07"]
  earlierLabs: ["07", "10", "12", "20", "23", "40"]
  end: demo --mine --brokers 3
  shows: readings pass through your clients, schemas, windows and watchdog, and a leader is killed
  then:
    - {command: book take-it-to-work, purpose: a project of your own}
    - {command: book streams-in-production, purpose: Streams in production}
- name: operations
  title: the operations route
  labs: ["13", "15", "17", "26", "27", "28"]
  chapters: {"26": "19"}
  end: incident night
  shows: you are on call for three incidents, on brokers that run your code
  then: [{command: incident, purpose: the other incidents}]
- name: scratch
  title: the route from scratch
  labs: ["31", "32", "33", "34", "35", "36", "37", "38"]
  end: check 38 --exam
  shows: the exam kills, pauses and cuts off the nodes of your small broker
  then:
    - {command: start 12, purpose: word count}
    - {command: start 23, purpose: windows and joins}
    - {command: book 19, purpose: high availability}
    - {command: book own-broker-on-kubernetes, purpose: Kubernetes}
    - {command: start 26, purpose: the Kubernetes lab}
    - {command: book production-cluster, purpose: a production cluster}
    - {command: start 03, purpose: retention}
    - {command: start 11, purpose: compaction}
    - {command: start 13, purpose: in-sync replicas}
    - {command: start 14, purpose: leader epochs}
    - {command: start 15, purpose: the controller}
    - {command: start 21, purpose: transactions}
    - {command: start 22, purpose: committed reads}

# All labs, in the order of `--route all` and of the grade tables. The book and `lab --all` list the small broker first.
# A lab that exists says more of itself in labs/NN-name/lab.yaml.
# Each one under `labs` is a LayerLab, and each one under `ownBroker` is an OwnBrokerLab.
parts:
- title: One partition on disk
  labs:
    - {lab: "00", name: event-loop, packageName: minibroker.runtime, learn: one turn of the loop and its timers; why one writer}
    - {lab: "01", name: records, packageName: minibroker.record, learn: "a batch of records, byte by byte: varints, CRC-32C, headers"}
    - {lab: "02", name: segments, packageName: minibroker.segment, learn: "an append-only file, its offset index, recovery of a torn tail"}
    - {lab: "03", name: partition-log, packageName: minibroker.log, learn: "rolling, reading across segments, retention"}
- title: A broker on the network
  labs:
    - {lab: "04", name: wire, packageName: minibroker.wire, learn: "frames, correlation, pipelining, versions; advertised addresses"}
    - {lab: "05", name: produce, packageName: minibroker.produce, learn: "the key's partition, validation, append, acks; topics"}
    - {lab: "06", name: fetch, packageName: minibroker.fetch, learn: "size limits, long polling, offset lookup"}
- title: Consumers
  labs:
    - {lab: "07", name: groups, packageName: minibroker.group, learn: "join, sync, heartbeat, leave and expiry"}
    - {lab: "08", name: assignment, packageName: minibroker.assignment, learn: "who reads which partition: range, cooperative-sticky"}
    - {lab: "09", name: offsets, packageName: minibroker.offset, learn: commits are records; a coordinator fails over by replay}
    - {lab: "10", name: clients, packageName: workbook.clients, learn: "batching, retries, commit strategies, offsets in a database"}
    - {lab: "11", name: compaction, packageName: minibroker.compaction, learn: "the last record per key, tombstones, a crash-safe swap"}
    - {lab: "12", name: word-count, packageName: wordcount, learn: your Kafka Streams program counts words}
- title: A cluster
  labs:
    - {lab: "13", name: replication, packageName: minibroker.replication, learn: "follower fetch, in-sync replicas, high watermark, acks=all"}
    - {lab: "14", name: leader-epochs, packageName: minibroker.epoch, learn: "a lost record, then epochs, truncation and fencing"}
    - {lab: "15", name: controller, packageName: minibroker.controller, learn: "metadata as a log: registration, heartbeats, leader election"}
    - {lab: "16", name: zookeeper, packageName: minibroker.zookeeper, learn: the same coordination on a real ZooKeeper (history)}
    - {lab: "17", name: raft-election, packageName: minibroker.election, learn: "terms, votes, one leader per term"}
    - {lab: "18", name: raft-log, packageName: minibroker.quorum, learn: "append by fetch, commit, truncation; snapshots"}
    - {lab: "19", name: high-availability, packageName: workbook.availability, learn: "which failures there are, and what each setting changes"}
- title: Exactly once
  labs:
    - {lab: "20", name: idempotence, packageName: minibroker.idempotence, learn: "producer epochs, sequence numbers, the last five batches"}
    - {lab: "21", name: transactions, packageName: minibroker.transaction, learn: "a coordinator, two-phase markers, zombie fencing"}
    - {lab: "22", name: read-committed, packageName: minibroker.isolation, learn: "last stable offset, aborted transactions, the consumer's view"}
- title: Streams
  labs:
    - {lab: "23", name: tables-and-windows, packageName: workbook.tables, learn: "tables, joins, windows, late data, reprocessing"}
    - {lab: "41", name: everyday-streams, packageName: workbook.everyday, learn: "JSON, dead letters, a processor with a store and a timer"}
    - {lab: "24", name: stream-engine, packageName: ministreams, learn: "a small engine: topology, tasks, stores, changelog restore"}
    - {lab: "25", name: exactly-once, packageName: ministreams.eos, learn: "consume, transform, produce in one transaction"}
- title: Production
  labs:
    - {lab: "26", name: kubernetes, packageName: kubernetes, learn: "storage, probes, listeners; a rolling restart that loses nothing"}
    - {lab: "27", name: security, packageName: minibroker.security, learn: "TLS, SASL, access control, quotas"}
    - {lab: "28", name: operations, packageName: workbook.operations, learn: "sizing, tuning, lag, latency, troubleshooting"}
    - {lab: "29", name: two-sites, packageName: workbook.twosites, learn: "mirroring, fail-over and fail-back, duplicates that do no harm"}
    - {lab: "40", name: schemas, packageName: workbook.schemas, learn: "schema ids, compatible changes, a registry in a topic"}
- title: The small broker
  ownBroker:
    - {lab: "31", name: own-topics, packageName: ownbroker, learn: "a socket, frames, versions; a client lists and creates topics"}
    - {lab: "32", name: own-records, packageName: ownbroker, learn: "Produce and Fetch: a producer and a consumer exchange records"}
    - {lab: "33", name: own-disk, packageName: ownbroker, learn: "a journal, a torn file, retries, a Fetch that waits"}
    - {lab: "34", name: own-offsets, packageName: ownbroker, learn: a group of one commits offsets and continues}
    - {lab: "35", name: own-groups, packageName: ownbroker, learn: "rebalances, dead members; Kafka Streams counts words"}
    - {lab: "36", name: own-election, packageName: ownbroker, learn: three processes elect a leader}
    - {lab: "37", name: own-replication, packageName: ownbroker, learn: a record is acknowledged when a majority has it}
    - {lab: "38", name: own-failures, packageName: ownbroker, learn: "leaders are killed and paused, and nothing is lost"}
- title: Many readers
  labs:
    - {lab: "30", name: next-generation-groups, packageName: minibroker.reconciliation, learn: "member epochs, assignment by the broker, reconciliation"}
    - {lab: "39", name: queues, packageName: minibroker.share, learn: "share groups: locks, acknowledgements and delivery counts for single records"}

# Each is an ExerciseLab, in labs/NAME.
exercises:
  - {lab: "42", name: failure-tests, packageName: shipping, learn: find three bugs of a consumer with tests that make the broker fail}
  - {lab: "43", name: spring-failure-tests, packageName: shipping, learn: the same with three listeners in Spring Boot}
