seen: "a kind begins with a small letter"
step: 1
file: mini-broker.yaml
replace: "kind: Service"
with: "kind: service"
caughtBy: IdentityCheck.valid
message: "Kubernetes does not know the kind service. Is it Service?"
breaks: "Identity. A pod that replaces another keeps its name, its node id and its disk."
evidence: null
