seen: "a quote is not closed, which the parser notices only at the next quote"
step: 1
file: mini-broker.yaml
replace: "KAFKA_DEFAULT_REPLICATION_FACTOR: \"3\""
with: "KAFKA_DEFAULT_REPLICATION_FACTOR: \"3"
caughtBy: IdentityCheck.valid
message: "mini-broker.yaml:31: a quote is opened"
breaks: "Identity. A pod that replaces another keeps its name, its node id and its disk."
evidence: null
