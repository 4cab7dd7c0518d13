seen: "the namespace is not indented"
step: 1
file: mini-broker.yaml
replace: "kind: StatefulSet"
with: "kind: StatefulSet\nnamespace: fleet"
caughtBy: IdentityCheck.valid
message: "namespace belongs to metadata"
breaks: "Identity. A pod that replaces another keeps its name, its node id and its disk."
evidence: null
