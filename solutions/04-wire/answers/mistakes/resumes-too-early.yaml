seen: "requests were read on and on while their responses waited, until the memory was full (AutoMQ, issue 648)"
step: 1
file: Exchange.java
replace: |-
  response.whenSent(connection::resume);
          connection.send(response);
with: |-
  connection.send(response);
          connection.resume();
caughtBy: ExchangeCheck.slowClient
message: "resume() is called in send"
breaks: "One at a time. As soon as a request is finished, and not earlier, the broker handles the connection's next one."
evidence: null
