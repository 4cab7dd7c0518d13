seen: "the first key of a block has no colon, which the parser notices only in the next line"
step: 1
file: mini-broker.yaml
replace: "  clusterIP: None"
with: "  clusterIP None"
caughtBy: IdentityCheck.valid
message: "mini-broker.yaml:10: a key needs a colon"
breaks: "Identity. A pod that replaces another keeps its name, its node id and its disk."
evidence: null
