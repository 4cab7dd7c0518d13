seen: "a voter's name is copied from a cluster in the namespace fleet"
step: 1
file: mini-broker.yaml
replace: "1@mini-broker-1.mini-broker:"
with: "1@mini-broker-1.mini-broker.fleet.svc:"
caughtBy: IdentityCheck.voters
message: "the name is in the namespace fleet"
breaks: "Reachable. The address that a broker advertises leads to that broker."
evidence: null
