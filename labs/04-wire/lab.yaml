lab: "04"
name: wire
title: Wire
packageName: minibroker.wire
minutes: 105
edition: 2
changes: "You write one class from an empty page, `Exchange`, which answers each request once and in order; then you read the header and choose the handler. Encoding the response to ApiVersions is a stretch step, and `PendingResponse`, `ClientConnection` and `ApiVersionsHandler` are given."
learn: read requests in many versions, and send the responses in order
moment: Unmodified Kafka clients get their responses from your code, in order, and a client from the future can read them, too.

steps:
  - number: 1
    title: Answer each request once
    kind: core
    minutes: 35
    file: Exchange.java
    member: send
    yours: true
    hints:
      - level: question
        text: |
          A fast client has read the complete response by the time connection.send() returns. A slow client reads it an hour
          later. Which line of your code runs at the right moment for both?
      - level: idea
        text: |
          Two fields are enough: the connection and a flag for whether the request has been answered. Three methods begin the same
          way: throw an exception if the flag is set, and otherwise set it. In send(), first register what should happen once the
          last byte is sent, and then send the response.
      - level: code
        text: |
          answer():       if (answered) throw new IllegalStateException("..."); answered = true;
          send:           answer(); response.whenSent(connection::resume); connection.send(response);
          sendNothing:    answer(); connection.resume();
          close:          answer(); connection.close(why);

  - number: 2
    title: Read the header
    kind: core
    minutes: 25
    file: RequestHead.java
    member: readFields
    hints:
      - level: question
        text: |
          You don't know what a tagged field contains. What do you need to know to find the first byte after it? And who wrote
          that number?
      - level: idea
        text: |
          In readFields(), read the fields in the order shown in the drawing, and call skipTaggedFields() only if
          hasTaggedFields() is true. In skipTaggedFields(), read the count. Then, for each field, read its tag and size, check the
          size, and advance the position.
      - level: code
        text: |
          readFields:        var api = ApiKeys.forId(frame.getShort()); var apiVersion = frame.getShort(); ...
                             return new RequestHead(api, apiVersion, correlationId, clientId);
          skipTaggedFields:  for each field:  ByteUtils.readUnsignedVarint(frame);              // the tag
                                              var size = ByteUtils.readUnsignedVarint(frame);
                                              requireBytes(size, frame);
                                              frame.position(frame.position() + size);

  - number: 3
    title: Choose the handler
    kind: core
    minutes: 15
    file: RequestTable.java
    member: handlerFor
    hints:
      - level: question
        text: |
          There are two reasons to reject a request. Which of them also applies to ApiVersions?
      - level: idea
        text: |
          handlerFor() looks up the handler in the map and then compares the version with both ends of supportedVersions().
          ApiVersions is the only request whose version doesn't matter. advertised() returns one line per key in the same map.
      - level: code
        text: |
          handlerFor:  var handler = handlers.get(head.api()); var versions = supportedVersions(head.api());
                       if there is no handler, or the version is outside the range and this is not ApiVersions:  throw notEnabled(head);
          advertised:  return handlers.keySet().stream().map(RequestTable::line).toList();

  - number: 4
    title: Write a response that every client can read
    kind: stretch
    minutes: 30
    file: ApiVersionsEncoder.java
    member: frame
    hints:
      - level: question
        text: |
          The length comes first, but you don't know it until the end. How can you still get it into the buffer?
      - level: idea
        text: |
          Leave four bytes free, write all the other fields in the order shown in the drawing, and then put the length at index 0.
          The length doesn't include its own four bytes.
      - level: code
        text: |
          versionFor:   ApiKeys.API_VERSIONS.isVersionSupported(asked) ? asked : 0
          frame:        frame.position(LENGTH_BYTES).putInt(correlationId).putShort(answer.errorCode()); putVersions(...); ...
                        return frame.putInt(0, frame.position() - LENGTH_BYTES).flip();
          putVersions:  ByteUtils.writeUnsignedVarint(answer.apiKeys().size() + 1, frame), or frame.putInt(answer.apiKeys().size())

breaks:
  main: minibroker.wire.ItBreaks
  mistake: null
