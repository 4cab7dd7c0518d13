seen: "the service has the selector of another manifest"
step: 1
file: mini-broker.yaml
replace: "selector:\n    app: mini-broker"
with: "selector:\n    app: kafka"
caughtBy: IdentityCheck.name
message: "so it names none of them"
breaks: "Identity. A pod that replaces another keeps its name, its node id and its disk."
evidence: null
