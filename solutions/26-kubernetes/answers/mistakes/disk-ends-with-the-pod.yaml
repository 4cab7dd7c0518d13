seen: "the disk is mounted in the folder of another image, and the broker writes beside it"
step: 1
file: mini-broker.yaml
replace: "mountPath: /var/lib/mini-broker"
with: "mountPath: /var/lib/kafka"
caughtBy: IdentityCheck.disk
message: "no mountPath is the folder in KAFKA_LOG_DIRS"
breaks: "Identity. A pod that replaces another keeps its name, its node id and its disk."
evidence: |
  After all pods were replaced, the topic was gone. The disk is mounted in another folder than the one in which the broker writes.
