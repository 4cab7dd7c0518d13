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
breaks: "One at a time. The broker handles a connection's next request as soon as the previous one is finished, and no earlier."
evidence: null
