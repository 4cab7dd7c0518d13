seen: "only the service has a namespace"
step: 1
file: mini-broker.yaml
replace: "kind: Service\nmetadata:"
with: "kind: Service\nmetadata:\n  namespace: fleet"
caughtBy: IdentityCheck.name
message: "the Service is in the namespace fleet"
breaks: "Identity. A pod that replaces another keeps its name, its node id and its disk."
evidence: null
