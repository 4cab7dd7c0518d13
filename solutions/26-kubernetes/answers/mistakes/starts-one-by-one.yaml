seen: "the default of a StatefulSet"
step: 1
file: mini-broker.yaml
replace: "podManagementPolicy: Parallel"
with: "podManagementPolicy: OrderedReady"
caughtBy: IdentityCheck.together
message: "Both wait forever"
breaks: "Together. No broker waits for a broker that Kubernetes has not started yet."
evidence: null
