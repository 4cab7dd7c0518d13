seen: "putIfAbsent instead of put: the first heartbeat decides when the session ends"
step: 2
file: Sessions.java
replace: "endsMs.put(memberId, nowMs + timeoutMs);"
with: "endsMs.putIfAbsent(memberId, nowMs + timeoutMs);"
caughtBy: SessionsCheck.silent
message: "Each heartbeat renews the session"
breaks: "Nobody is removed without a reason. A member that has not left is removed only if it was silent for its session timeout, or did not rejoin in time."
evidence: |
  Nobody joins or leaves, and the generation still grows: every two seconds, a session ends although the member sends heartbeats.
