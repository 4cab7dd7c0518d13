seen: "both probes ask the same port, so a broker is ready before clients can use it"
step: 3
file: mini-broker.yaml
replace: 'command: [java, "@probe", "9092"]'
with: 'command: [java, "@probe", "9093"]'
caughtBy: ProbesCheck.ready
message: "Kubernetes would restart the next broker now"
breaks: "Ready. A broker is ready when clients can use it, and not before."
evidence: |
  mini-broker-0 was ready while it ran alone. At that time no client could use it, because one of three brokers is no majority.
