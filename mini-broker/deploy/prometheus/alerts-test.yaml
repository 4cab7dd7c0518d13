# promtool test rules alerts-test.yaml
#
# There is one value for each interval: 0x4 is five zeros, and 0+1x4 is 0 1 2 3 4. Each test lists all alerts that fire at a time.
rule_files: [alerts.yaml]
evaluation_interval: 10s
tests:
  - name: one of three brokers fails after a minute, and is back after four
    interval: 1m
    input_series:
      - {series: 'up{job="kafka",instance="c"}', values: 1 0 0 0 1x10}
      - {series: 'kafka_controller_kafkacontroller_activecontrollercount{job="kafka",instance="a"}', values: 1x14}
      - {series: 'kafka_controller_kafkacontroller_activecontrollercount{job="kafka",instance="b"}', values: 0x14}
      - {series: 'kafka_controller_kafkacontroller_activecontrollercount{job="other",instance="x"}', values: 1x14}
      - {series: 'kafka_controller_kafkacontroller_fencedbrokercount{job="kafka",instance="a"}', values: 0 1 1 1 0x10}
      - {series: 'kafka_controller_kafkacontroller_fencedbrokercount{job="kafka",instance="b"}', values: 0 1 1 1 0x10}
      - {series: 'kafka_server_replicamanager_underreplicatedpartitions{job="kafka",instance="a"}', values: 0 5 5 5 0x10}
      - {series: 'kafka_server_replicamanager_isrshrinks_total{job="kafka",instance="a"}', values: 0 5x13}
      - {series: 'kafka_controller_kafkacontroller_preferredreplicaimbalancecount{job="kafka",instance="a"}', values: 0 2x13}
    promql_expr_test:
      - expr: &firing count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 50s
        exp_samples: []
      - expr: *firing
        eval_time: 3m
        exp_samples:
          - {labels: '{alertname="BrokerDown"}', value: 1}
          - {labels: '{alertname="FencedBrokers"}', value: 1}
          - {labels: '{alertname="UnderReplicatedPartitions"}', value: 1}
      - expr: *firing
        eval_time: 7m
        exp_samples: []
      - expr: *firing
        eval_time: 12m
        exp_samples:
          - {labels: '{alertname="LeaderImbalance"}', value: 1}

  - name: data cannot be written or read
    interval: 1m
    input_series:
      - {series: 'kafka_controller_kafkacontroller_activecontrollercount{job="kafka",instance="a"}', values: 1 0 0}
      - {series: 'kafka_controller_kafkacontroller_offlinepartitionscount{job="kafka",instance="a"}', values: 0 1 1}
      - {series: 'kafka_server_replicamanager_underminisrpartitioncount{job="kafka",instance="a"}', values: 0 2 2}
      - {series: 'kafka_log_logmanager_offlinelogdirectorycount{job="kafka",instance="a"}', values: 0 1 1}
      - {series: 'kafka_server_replicamanager_partitionswithlatetransactionscount{job="kafka",instance="a"}', values: 0 1 1}
    promql_expr_test:
      - expr: *firing
        eval_time: 50s
        exp_samples: []
      - expr: *firing
        eval_time: 2m
        exp_samples:
          - {labels: '{alertname="NoSingleController"}', value: 1}
          - {labels: '{alertname="OfflinePartitions"}', value: 1}
          - {labels: '{alertname="UnderMinIsr"}', value: 1}
          - {labels: '{alertname="OfflineLogDirectory"}', value: 1}
          - {labels: '{alertname="LateTransactions"}', value: 1}

  - name: an unclean election is reported for five minutes, and a restart of its counter is none
    interval: 1m
    input_series:
      - {series: 'kafka_controller_controllerstats_uncleanleaderelections_total{job="kafka",instance="a"}', values: 0 1x6 0 0}
    promql_expr_test:
      - expr: *firing
        eval_time: 2m
        exp_samples:
          - {labels: '{alertname="UncleanLeaderElection"}', value: 1}
      - expr: *firing
        eval_time: 9m
        exp_samples: []

  - name: a broker is overloaded; slow fetches and errors that a retry removes do not count
    interval: 10s
    input_series:
      - {series: 'kafka_server_kafkarequesthandlerpool_requesthandleravgidle_percent{job="kafka",instance="a"}', values: 0.1x40}
      - {series: 'kafka_server_kafkarequesthandlerpool_requesthandleravgidle_percent{job="kafka",instance="b"}', values: 0.9x40}
      - {series: 'kafka_network_requestmetrics_totaltimems{request="Produce",quantile="0.99"}', values: 800x40}
      - {series: 'kafka_network_requestmetrics_totaltimems{request="FetchConsumer",quantile="0.99"}', values: 800x40}
      - {series: 'kafka_network_requestmetrics_errors_total{request="Produce",error="MESSAGE_TOO_LARGE"}', values: 0+1x40}
      - {series: 'kafka_network_requestmetrics_errors_total{request="Produce",error="NOT_LEADER_OR_FOLLOWER"}', values: 0+1x40}
      - {series: 'kafka_server_replicamanager_isrshrinks_total{job="kafka",instance="a"}', values: 0+1x40}
      - {series: 'kafka_server_replicafetchermanager_maxlag{job="kafka",instance="a"}', values: 0+1000x40}
    promql_expr_test:
      - expr: *firing
        eval_time: 6m
        exp_samples:
          - {labels: '{alertname="BusyBroker"}', value: 1}
          - {labels: '{alertname="SlowProduce"}', value: 1}
          - {labels: '{alertname="RejectedRecords"}', value: 1}
          - {labels: '{alertname="IsrShrinks"}', value: 1}
          - {labels: '{alertname="FollowerLag"}', value: 1}
