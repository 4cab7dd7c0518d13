seen: "PowerShell writes it like that; this is what remains of one letter"
step: 1
file: mini-broker.yaml
replace: "kind: Service"
with: "k\0ind: Service"
caughtBy: IdentityCheck.valid
message: "mini-broker.yaml is not saved as UTF-8"
breaks: "Identity. A pod that replaces another keeps its name, its node id and its disk."
evidence: null
