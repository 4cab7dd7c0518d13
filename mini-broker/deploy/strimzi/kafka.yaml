# What all nodes share. The nodes themselves are in controllers.yaml and brokers.yaml.
# tag::cluster[]
apiVersion: kafka.strimzi.io/v1
kind: Kafka
metadata:
  name: fleet
spec:
  kafka:
    version: 4.3.1
    metadataVersion: 4.3-IV0
    rack: {type: topology-label, topologyKey: topology.kubernetes.io/zone}
    config:
      default.replication.factor: 3
      min.insync.replicas: 2
      offsets.topic.replication.factor: 3
      transaction.state.log.replication.factor: 3
      transaction.state.log.min.isr: 2
      auto.create.topics.enable: false    # a typing mistake is an error, not a new topic
      replica.selector.class: org.apache.kafka.common.replica.RackAwareReplicaSelector
    # end::cluster[]
    # tag::listeners[]
    authorization: {type: simple}         # only what an ACL allows
    listeners:
      - name: inside                      # fleet-kafka-bootstrap:9093
        type: internal
        port: 9093
        tls: true
        authentication: {type: scram-sha-512}
      # tag::outside[]
      - name: ships
        type: loadbalancer
        port: 9094
        tls: true
        authentication: {type: tls}
        # end::outside[]
        configuration:
          externalTrafficPolicy: Local    # straight to the broker's machine
          loadBalancerSourceRanges: [203.0.113.0/24]    # put in your clients' addresses
    # end::listeners[]
    metricsConfig: {type: strimziMetricsReporter}
  kafkaExporter: {}                       # the lag of each group, which is no metric of a broker
  entityOperator:                         # applies topics.yaml and users.yaml
    topicOperator: {}
    userOperator: {}
  cruiseControl:                          # moves replicas when the number of brokers changes
    autoRebalance:
      - {mode: add-brokers, template: {name: throttled}}
      - {mode: remove-brokers, template: {name: throttled}}
---
# Without a throttle, a move takes all the bandwidth that it can get from the disks and the network.
apiVersion: kafka.strimzi.io/v1
kind: KafkaRebalance
metadata:
  name: throttled
  annotations: {strimzi.io/rebalance-template: "true"}
spec:
  replicationThrottle: 50000000           # bytes a second, on each broker
