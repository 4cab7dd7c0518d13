seen: "the namespace begins with a capital letter"
step: 1
file: mini-broker.yaml
replace: "kind: StatefulSet\nmetadata:"
with: "kind: StatefulSet\nmetadata:\n  namespace: Fleet"
caughtBy: IdentityCheck.valid
message: "the name of a namespace can have only small letters"
breaks: "Identity. A pod that replaces another keeps its name, its node id and its disk."
evidence: null
