seen: "flush has thrown nothing, so all records count as stored"
step: 1
file: Gateway.java
replace: "i >= results.size() || !isAcknowledged(pending.get(i), results.get(i))"
with: "i >= results.size()"
caughtBy: GatewayCheck.keepsFailed
message: "whatever its result is"
breaks: "Kept. The gateway keeps a reading until it is acknowledged, and no longer."
evidence: |
  b3 and b4 are missing in the first upload, and the next one does not send them.
