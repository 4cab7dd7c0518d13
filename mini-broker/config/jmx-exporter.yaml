# Tells Prometheus' JMX exporter how to name Kafka's metrics. The names are those that Strimzi's dashboards and alerts expect:
#
#   kafka.server:type=BrokerTopicMetrics,name=BytesInPerSec,topic=readings   Count
#   kafka_server_brokertopicmetrics_bytesin_total{topic="readings"}
#
# The first rule that matches is used. A name has up to two keys after `type` and `name`; they become labels.
lowercaseOutputName: true
includeObjectNames: ["kafka.*:*"]
rules:
  # meters: Prometheus computes rates itself, so it needs only the count
  - pattern: 'kafka\.([\w.]+)<type=([\w-]+), name=(\w+)PerSec(?:, (\w+)=([^,>]+))?(?:, (\w+)=([^,>]+))?><>Count'
    name: kafka_$1_$2_$3_total
    labels: {$4: $5, $6: $7}
    type: COUNTER
    cache: true
  # the idle time of the threads, from 0 to 1
  - pattern: 'kafka\.([\w.]+)<type=([\w-]+), name=(\w+)Percent><>(?:Value|OneMinuteRate)'
    name: kafka_$1_$2_$3_percent
    type: GAUGE
    cache: true
  # gauges
  - pattern: 'kafka\.([\w.]+)<type=([\w-]+), name=([\w-]+)(?:, (\w+)=([^,>]+))?(?:, (\w+)=([^,>]+))?><>Value'
    name: kafka_$1_$2_$3
    labels: {$4: $5, $6: $7}
    type: GAUGE
    cache: true
  # consumer groups: the attribute is the name
  - pattern: 'kafka\.server<type=group-coordinator-metrics(?:, (\w+)=(\w+))?><>([\w-]+)'
    name: kafka_server_group_coordinator_metrics_$3
    labels: {$1: $2}
    type: GAUGE
    cache: true
  # the open connections of each listener
  - pattern: 'kafka\.server<type=socket-server-metrics, listener=([^,>]+), networkProcessor=(\d+)><>connection-count'
    name: kafka_server_socket_server_metrics_connection_count
    labels: {listener: $1, networkProcessor: $2}
    type: GAUGE
    cache: true
  # the quorum. Its state is a word, which becomes a label; a cached rule would not see it
  - pattern: 'kafka\.server<type=raft-metrics><>current-state: (.+)'
    name: kafka_server_raftmetrics_current_state
    labels: {current_state: $1}
    value: 1
    type: GAUGE
  - pattern: 'kafka\.server<type=raft-metrics><>([\w-]+)'
    name: kafka_server_raftmetrics_$1
    type: GAUGE
    cache: true
  - pattern: 'kafka\.server<type=raft-channel-metrics><>([\w-]+-total)'
    name: kafka_server_raftchannelmetrics_$1
    type: COUNTER
    cache: true
  # histograms
  - pattern: 'kafka\.([\w.]+)<type=([\w-]+), name=(\w+Ms)(?:, (\w+)=([^,>]+))?><>(\d+)thPercentile'
    name: kafka_$1_$2_$3
    labels: {$4: $5, quantile: '0.$6'}
    type: GAUGE
    cache: true
  - pattern: 'kafka\.([\w.]+)<type=([\w-]+), name=(\w+Ms)(?:, (\w+)=([^,>]+))?><>(Count|Mean)'
    name: kafka_$1_$2_$3_$6
    labels: {$4: $5}
    type: GAUGE
    cache: true
