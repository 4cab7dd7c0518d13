seen: "after a request without a response, the broker read nothing more from the connection (AutoMQ, pull request 2337)"
step: 1
file: Exchange.java
replace: |-
  answer();
          connection.resume();
with: |-
  answer();
caughtBy: ExchangeCheck.nothing
message: "the broker never reads the second one"
breaks: "One at a time. As soon as a request is finished, and not earlier, the broker handles the connection's next one."
evidence: null
