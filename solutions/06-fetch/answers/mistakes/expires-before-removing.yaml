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
breaks: "Nothing is left. Each request is answered once, or its client is gone. Then it has no key, no timer and no open file any more."
evidence: null
