seen: "two of three brokers may be stopped, as if one could go on alone"
step: 3
file: mini-broker.yaml
replace: "maxUnavailable: 1"
with: "maxUnavailable: 2"
caughtBy: ProbesCheck.budget
message: "Two of three brokers are a majority"
breaks: "One at a time. Kubernetes never stops two brokers at the same time on purpose."
evidence: |
  When the machines were emptied, two brokers were stopped at the same time. The last one is no majority.
