seen: "only the disruption budget has a namespace"
step: 3
file: mini-broker.yaml
replace: "kind: PodDisruptionBudget\nmetadata:"
with: "kind: PodDisruptionBudget\nmetadata:\n  namespace: fleet"
caughtBy: ProbesCheck.budget
message: "the PodDisruptionBudget is in the namespace fleet"
breaks: "One at a time. Kubernetes never stops two brokers at the same time on purpose."
evidence: null
