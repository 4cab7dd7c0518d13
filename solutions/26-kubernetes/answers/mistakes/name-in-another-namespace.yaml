seen: "the address is copied from a cluster in the namespace kafka"
step: 2
file: mini-broker.yaml
replace: "$(POD_NAME).mini-broker:9092"
with: "$(POD_NAME).mini-broker.kafka.svc:9092"
caughtBy: AddressCheck.reach
message: "the name is in the namespace kafka. The pods are in the namespace default."
breaks: "Reachable. The address that a broker advertises leads to that broker."
evidence: null
