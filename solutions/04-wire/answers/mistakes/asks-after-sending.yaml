seen: "the action for the next request is added after the response was sent"
step: 1
file: Exchange.java
replace: |-
  response.whenSent(connection::resume);
          connection.send(response);
with: |-
  connection.send(response);
          response.whenSent(connection::resume);
caughtBy: ExchangeCheck.fastClient
message: "An action that you add after that never runs"
breaks: "One at a time. The broker handles a connection's next request as soon as the previous one is finished, and no earlier."
evidence: |
  An Admin created the topic history, and got its response. Its next request over the same connection had no response, and timed out. The broker's log has no error: the broker has never read this request. Creating a topic takes a moment, because it
  is forced to disk. So its response was sent later than others, and after that, nothing asked for the next request.
