# Alerts for mini-broker and for Apache Kafka, if the exporter has the rules of config/jmx-exporter.yaml.
# Call the job `kafka`, and include Kafka's controller nodes: only they have the metrics of the controller.
# One job is one cluster. The console evaluates this file, too; its class Alerts describes the forms of `expr` that it knows.
#
#   promtool test rules alerts-test.yaml
groups:
  - name: kafka
    rules:
      - alert: BrokerDown
        expr: up{job="kafka"} == 0
        for: 10s
        labels: {severity: warning}
        annotations:
          summary: Prometheus cannot read the metrics of a broker, so its other alerts are silent.
      - alert: NoSingleController
        expr: sum by (job) (kafka_controller_kafkacontroller_activecontrollercount) != 1
        for: 10s
        labels: {severity: critical}
        annotations:
          summary: There is not exactly one controller, so leaders may not be replaced. Does a majority of the nodes run?
      - alert: OfflinePartitions
        expr: max by (job) (kafka_controller_kafkacontroller_offlinepartitionscount) > 0
        for: 10s
        labels: {severity: critical}
        annotations:
          summary: Partitions have no leader, so nobody can read or write them. Start one of their in-sync replicas.
      - alert: FencedBrokers
        expr: max by (job) (kafka_controller_kafkacontroller_fencedbrokercount) > 0
        for: 10s
        labels: {severity: warning}
        annotations:
          summary: A broker has stopped, or the controller does not hear from it.
      - alert: UnderReplicatedPartitions
        expr: kafka_server_replicamanager_underreplicatedpartitions > 0
        for: 10s
        labels: {severity: warning}
        annotations:
          summary: This leader has followers that are not in sync, apart from those that a move adds. Look at the followers first.
      - alert: UnderMinIsr
        expr: kafka_server_replicamanager_underminisrpartitioncount > 0
        for: 10s
        labels: {severity: critical}
        annotations:
          summary: Partitions have fewer in-sync replicas than min.insync.replicas, and reject records with acks=all.
      - alert: OfflineLogDirectory
        expr: kafka_log_logmanager_offlinelogdirectorycount > 0
        for: 10s
        labels: {severity: critical}
        annotations:
          summary: A data directory has failed or is full. The log of the broker names it.
      - alert: LateTransactions
        expr: kafka_server_replicamanager_partitionswithlatetransactionscount > 0
        for: 10s
        labels: {severity: critical}
        annotations:
          summary: A transaction is open long after its timeout, and read_committed consumers wait for it. Run kafka-transactions find-hanging.
      - alert: UncleanLeaderElection
        expr: increase(kafka_controller_controllerstats_uncleanleaderelections_total[5m]) > 0
        labels: {severity: critical}
        annotations:
          summary: A replica that was not in sync has become a leader. Acknowledged records can be lost.
      - alert: IsrShrinks
        expr: increase(kafka_server_replicamanager_isrshrinks_total[1m]) > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: Followers leave the in-sync replicas again and again. Look for pauses and a slow network.
      - alert: FollowerLag
        expr: kafka_server_replicafetchermanager_maxlag > 10000
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: A follower on this broker lacks more than 10,000 committed records. That is normal while a move adds it.
      - alert: LeaderImbalance
        expr: max by (job) (kafka_controller_kafkacontroller_preferredreplicaimbalancecount) > 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: Partitions are not led by their preferred replicas, so some brokers do more work. Run kafka-leader-election.
      - alert: BusyBroker
        expr: kafka_server_kafkarequesthandlerpool_requesthandleravgidle_percent < 0.3
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: The broker is idle for less than 30 % of the time, so requests queue up.
      - alert: SlowProduce
        expr: kafka_network_requestmetrics_totaltimems{request="Produce",quantile="0.99"} > 500
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: One of 100 Produce requests takes more than 500 ms. Compare LocalTimeMs with RemoteTimeMs.
      - alert: RejectedRecords
        expr: increase(kafka_network_requestmetrics_errors_total{request="Produce",error=~"MESSAGE_TOO_LARGE|INVALID_RECORD|CORRUPT_MESSAGE"}[1m]) > 0
        for: 10s
        labels: {severity: warning}
        annotations:
          summary: The broker rejects records for a reason that no retry removes. The label error names it.
