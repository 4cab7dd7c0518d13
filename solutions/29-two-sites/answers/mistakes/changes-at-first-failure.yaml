seen: "one failure is enough to change the site"
step: 1
file: Gateway.java
replace: "nowMs - failingSinceMs.getAsLong() >= patienceMs"
with: "true"
caughtBy: GatewayCheck.isPatient
message: "counted from the first send that has failed"
breaks: "Steady. The gateway switches sites when its patience runs out, and only then."
evidence: |
  The first failure is at second 20, and the gateway sends to west at second 40, before its 30 s are over.
