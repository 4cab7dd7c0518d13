seen: "a follower keeps what the old leader has sent, whoever leads now"
step: 2
file: LogCopy.java
replace: "log.truncateTo(log.offsets().highWatermark());"
with: "log.truncateTo(log.offsets().logEndOffset());"
caughtBy: LogCopyCheck.begin
message: "removes nothing"
breaks: "A copy is a copy. Two logs never have different records at the same offset below their high watermarks."
evidence: |
  Broker 2 wrote f while it was cut off, and nobody else got it. Broker 1 became the leader and wrote g at the same offset.
  Later, broker 2 still has f there, and never gets g.
