seen: "github.com/strimzi/strimzi-kafka-operator/issues/1645: pods were killed while they checked their logs"
step: 3
file: mini-broker.yaml
replace: 'command: [java, "@probe", "9093"]'
with: 'command: [java, "@probe", "9092"]'
caughtBy: ProbesCheck.patient
message: "this probe asks port 9092"
breaks: "Patience. A broker that is checking its log or waiting for the others is not killed."
evidence: |
  mini-broker-0 was restarted again and again while it ran alone, although it was healthy: it waited for a second broker.
