seen: "the option --ready is in the liveness probe"
step: 3
file: mini-broker.yaml
replace: "\"@probe\", \"9093\""
with: "\"@probe\", \"--ready\", \"9093\""
caughtBy: ProbesCheck.patient
message: "That question belongs in the readinessProbe"
breaks: "Patience. A broker that is checking its log or waiting for the others is not killed."
evidence: null
