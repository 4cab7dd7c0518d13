seen: "the disruption budget has the selector of another manifest"
step: 3
file: mini-broker.yaml
replace: "spec:\n  selector:\n    matchLabels:\n      app: mini-broker"
with: "spec:\n  selector:\n    matchLabels:\n      app: kafka"
caughtBy: ProbesCheck.budget
message: "so it protects none of them"
breaks: "One at a time. Kubernetes never stops two brokers at the same time on purpose."
evidence: null
