seen: "nothing rejects a second response"
step: 1
file: Exchange.java
replace: |-
  if (answered) {
              throw new IllegalStateException("broken invariant: a second response to one request");
          }
          answered = true;
with: |-
  answered = true;
caughtBy: ExchangeCheck.once
message: "mismatch every response from then on"
breaks: "One response. Each request gets exactly one response, which can be an error. Only Produce with acks=0 gets none."
evidence: null
