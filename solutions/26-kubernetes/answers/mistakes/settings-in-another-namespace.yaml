seen: "only the config map has a namespace"
step: 1
file: mini-broker.yaml
replace: "kind: ConfigMap\nmetadata:"
with: "kind: ConfigMap\nmetadata:\n  namespace: fleet"
caughtBy: IdentityCheck.voters
message: "the ConfigMap is in the namespace fleet"
breaks: "Identity. A pod that replaces another keeps its name, its node id and its disk."
evidence: null
