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
breaks: "One at a time. The broker handles a connection's next request as soon as the previous one is finished, and no earlier."
evidence: null
