seen: "maxUnavailable is indented like the line above it"
step: 3
file: mini-broker.yaml
replace: "maxUnavailable: 1"
with: "    maxUnavailable: 1"
caughtBy: ProbesCheck.valid
message: "maxUnavailable belongs to spec"
breaks: "One at a time. Kubernetes never stops two brokers at the same time on purpose."
evidence: null
