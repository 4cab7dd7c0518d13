seen: "the timer answers the request first and removes it afterwards, so the code that the answer runs can still wake it"
step: 1
file: Purgatory.java
replace: |-
  forget(parked);
              waiting.expire();
with: |-
  waiting.expire();
              forget(parked);
caughtBy: PurgatoryCheck.wakesWhileExpiring
message: "Remove it first"
breaks: "Nothing is left. Each request is answered once, or its client is gone. Then it no longer has a key, a timer or an open file."
evidence: null
