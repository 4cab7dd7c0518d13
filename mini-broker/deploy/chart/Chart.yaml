apiVersion: v2
name: mini-broker
description: A small broker for Kafka's clients, as a cluster of one, three or five nodes
type: application
version: 0.1.0
appVersion: "27-SNAPSHOT"
# from 1.28 on, a pod knows its index in the StatefulSet by a label; it becomes the node id
kubeVersion: ">=1.28.0-0"
