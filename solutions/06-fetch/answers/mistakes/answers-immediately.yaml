seen: "max_wait_ms was ignored, and an idle consumer sent hundreds of thousands of requests (Redpanda, issue 1115)"
step: 3
file: PendingFetch.java
replace: "if (bytes >= minBytes || mustNotWait(readings)) {"
with: "if (bytes >= 0) {"
caughtBy: EnoughCheck.enough
message: "the client has time"
breaks: "On time. A request is answered as soon as there is enough data or an error, or else when it times out."
evidence: |
  A consumer that waits at the end of history sends hundreds of fetches in one second, or thousands. With fetch.max.wait.ms=500, it should send two or three. While it waits, it keeps
  the broker's process busy.
