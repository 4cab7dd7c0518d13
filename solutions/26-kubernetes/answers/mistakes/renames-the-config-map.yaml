seen: "the config map has a new name, but the pods ask for the old one"
step: 1
file: mini-broker.yaml
replace: "ConfigMap\nmetadata:\n  name: mini-broker"
with: "ConfigMap\nmetadata:\n  name: settings"
caughtBy: IdentityCheck.voters
message: "this file has no ConfigMap with the name mini-broker"
breaks: "Identity. A pod that replaces another keeps its name, its node id and its disk."
evidence: null
