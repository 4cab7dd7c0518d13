seen: "a default that works on a laptop"
step: 2
file: mini-broker.yaml
replace: "PLAINTEXT://$(POD_NAME).mini-broker:9092"
with: "PLAINTEXT://localhost:9092"
caughtBy: AddressCheck.reach
message: "for a client, localhost is its own pod"
breaks: "Reachable. The address that a broker advertises leads to that broker."
evidence: null
