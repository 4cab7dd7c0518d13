seen: "a service's name in place of the pod's"
step: 2
file: mini-broker.yaml
replace: "PLAINTEXT://$(POD_NAME).mini-broker:9092"
with: "PLAINTEXT://mini-broker:9092"
caughtBy: AddressCheck.reach
message: "all three tell the same address"
breaks: "Reachable. The address that a broker advertises leads to that broker."
evidence: |
  All three brokers tell the same address. The client sent each record to the same broker, but that is the leader of one partition only.
