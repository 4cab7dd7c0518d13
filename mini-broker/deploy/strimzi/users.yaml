# For each user, Strimzi writes a Secret of the same name, with its certificate or password.
# Each ship has a user of its own, so that you can shut out one of them.
apiVersion: kafka.strimzi.io/v1
kind: KafkaUser
metadata:
  name: ship-aurora
  labels: {strimzi.io/cluster: fleet}
spec:
  authentication: {type: tls}
  authorization:
    type: simple
    acls:
      - resource: {type: topic, name: readings}
        operations: [Write]
  quotas:
    producerByteRate: 1000000             # on each broker; limits the burst after a day without a link
---
# A Kafka Streams application with application.id=monitor.
apiVersion: kafka.strimzi.io/v1
kind: KafkaUser
metadata:
  name: monitor
  labels: {strimzi.io/cluster: fleet}
spec:
  authentication: {type: scram-sha-512}
  authorization:
    type: simple
    acls:
      - resource: {type: topic, name: readings}
        operations: [Read]
      - resource: {type: topic, name: alarms}
        operations: [Write]
      - resource: {type: group, name: monitor}
        operations: [Read]
      # its changelogs and repartition topics, which it creates itself
      - resource: {type: topic, name: monitor-, patternType: prefix}
        operations: [All]
      # for processing.guarantee=exactly_once_v2
      - resource: {type: transactionalId, name: monitor-, patternType: prefix}
        operations: [Write]
---
# The service of labs/take-it-to-work, with application.id=counts.
apiVersion: kafka.strimzi.io/v1
kind: KafkaUser
metadata:
  name: counts
  labels: {strimzi.io/cluster: fleet}
spec:
  authentication: {type: scram-sha-512}
  authorization:
    type: simple
    acls:
      - resource: {type: topic, name: readings}
        operations: [Read]
      - resource: {type: topic, name: counts}
        operations: [Write]
      - resource: {type: group, name: counts}
        operations: [Read]
      # its changelog. A topology with a repartition topic also needs Delete, to remove the records that it has processed
      - resource: {type: topic, name: counts-, patternType: prefix}
        operations: [Create, Read, Write]
      - resource: {type: transactionalId, name: counts-, patternType: prefix}
        operations: [Write]
---
# For the check before a drain. Kafka lists only the topics that a user may describe, so this one may describe them all.
apiVersion: kafka.strimzi.io/v1
kind: KafkaUser
metadata:
  name: on-call
  labels: {strimzi.io/cluster: fleet}
spec:
  authentication: {type: scram-sha-512}
  authorization:
    type: simple
    acls:
      - resource: {type: topic, name: "*"}
        operations: [Describe, DescribeConfigs]
