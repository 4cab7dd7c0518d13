# Deleting a KafkaTopic deletes the topic, with its records.
apiVersion: kafka.strimzi.io/v1
kind: KafkaTopic
metadata:
  name: readings
  labels: {strimzi.io/cluster: fleet}
spec:
  partitions: 24
  replicas: 3
  config:
    retention.ms: 604800000               # a week
---
apiVersion: kafka.strimzi.io/v1
kind: KafkaTopic
metadata:
  name: alarms
  labels: {strimzi.io/cluster: fleet}
spec:
  partitions: 6
  replicas: 3
---
# The results of the service in labs/take-it-to-work. It creates its changelog itself.
apiVersion: kafka.strimzi.io/v1
kind: KafkaTopic
metadata:
  name: counts
  labels: {strimzi.io/cluster: fleet}
spec:
  partitions: 6
  replicas: 3
  config:
    cleanup.policy: compact               # each reading has a result, but only a container's latest count must stay
