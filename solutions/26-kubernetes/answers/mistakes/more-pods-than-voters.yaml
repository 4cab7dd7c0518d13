seen: "there are five pods, but the settings name three voters"
step: 1
file: mini-broker.yaml
replace: "replicas: 3"
with: "replicas: 5"
caughtBy: IdentityCheck.voters
message: "the settings name three voters"
breaks: "Identity. A pod that replaces another keeps its name, its node id and its disk."
evidence: null
