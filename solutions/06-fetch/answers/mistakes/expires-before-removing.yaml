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
breaks: "Nothing left behind. Each request is answered once, unless its client disconnects. Either way, it leaves no key, timer or open file behind."
evidence: null
