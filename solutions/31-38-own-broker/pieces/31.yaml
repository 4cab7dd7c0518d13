# The pieces of lab 31, by step. labs/MAKING-A-LAB.md explains this file.

1:
  - name: listen
    file: Main.java
    from: "var settings = new Properties()"
    to: "System.out.println(\"Listening"
    imports:
      - java.io.FileReader
      - java.net.InetSocketAddress
      - java.net.ServerSocket
      - java.net.URI
      - java.util.Properties

  - name: accept
    file: Main.java
    from: "while (true)"

  - name: first-request
    file: Main.java
    from: "private static void serve("
    imports:
      - java.io.DataInputStream
      - java.io.EOFException
      - java.net.Socket
      - java.net.SocketException
      - java.nio.ByteBuffer
      - org.apache.kafka.common.requests.RequestHeader
    runs: true

  - name: request
    file: Request.java

  - name: respond
    file: Request.java
    from: "byte[] respond("

  - name: versions
    file: Versions.java

  - name: versions-answer
    file: Versions.java
    from: "static ApiVersionsResponseData answer("

  - name: main-answer
    file: Main.java
    from: "private static byte[] answer("
    imports:
      - org.apache.kafka.common.protocol.ApiKeys

  - name: frames
    file: Frames.java

  - name: write-frame
    file: Frames.java
    from: "static void write("

  - name: first-response
    file: Main.java
    from: "var out ="
    to: "while (true)"
    imports:
      - java.io.DataOutputStream
    runs: true
    replaces: |
      while (true) {
          var frame = new byte[in.readInt()];
          in.read(frame);
          var header = RequestHeader.parse(ByteBuffer.wrap(frame));
          System.out.println(header.apiKey() + " in version " + header.apiVersion());
      }

  - name: server
    file: Server.java

  - name: server-accept
    file: Server.java
    from: "private static void accept("

  - name: server-serve
    file: Server.java
    from: "private static void serve("

  - name: use-server
    file: Main.java
    from: "Server.start("
    lines: 3
    runs: true
    replaces: |2
          var listener = new ServerSocket();
          listener.bind(new InetSocketAddress(address.getHost(), address.getPort()));
          System.out.println("Listening on port " + address.getPort());
          while (true) {
              serve(listener.accept());
          }
      }

      private static void serve(Socket socket) throws IOException {
          try (socket) {
              var in = new DataInputStream(socket.getInputStream());
              var out = new DataOutputStream(socket.getOutputStream());
              while (true) {
                  var response = answer(Frames.read(in));
                  if (response != null) {
                      Frames.write(out, response);
                  }
              }
          } catch (EOFException | SocketException e) {
              // The client has closed the connection.
          }
      }

  - name: newer-client
    file: Request.java
    from: "if (header.apiKey() == ApiKeys.API_VERSIONS"

  - name: newer-client-error
    file: Versions.java
    from: "if (!request.header().isApiVersionSupported())"

  - name: read-frame
    file: Frames.java
    from: "static byte[] read("
    replaces: |
      static byte[] read(DataInputStream in) throws IOException {
          var frame = new byte[in.readInt()];
          in.read(frame);
          return frame;
      }
    task: true
    points: false
    test: FrameTest
    alternative: |
      var length = Integer.toUnsignedLong(in.readInt());
      if (length > MAX_BYTES) {
          throw new java.net.ProtocolException("this is no Kafka client");
      }
      var frame = new byte[(int) length];
      in.readFully(frame);
      return frame;

2:
  - name: settings
    file: Settings.java

  - name: settings-listener
    file: Settings.java
    from: "InetSocketAddress listener()"
    to: "private static InetSocketAddress address("

  - name: use-settings
    file: Main.java
    from: "new Settings("
    to: "Listening on port"
    runs: true
    replaces: |
      var settings = new Properties();
      settings.load(new FileReader(arguments[0]));
      var address = URI.create(settings.getProperty("listeners"));
      Server.start(new InetSocketAddress(address.getHost(), address.getPort()), Main::answer);
      System.out.println("Listening on port " + address.getPort());

  - name: metadata
    file: MetadataRequests.java

  - name: unknown-topic
    file: MetadataRequests.java
    from: "private MetadataResponseTopic topic("

  - name: broker
    file: Broker.java

  - name: handle
    file: Broker.java
    from: "private ApiMessage handle("

  - name: serves
    file: Versions.java
    from: "static boolean serves("

  - name: refusal
    file: Request.java
    from: "ApiMessage refusal("

  - name: main
    file: Main.java
    replaces: |
      /** Your broker. The checks start this class with one argument: a file with settings, such as config/one.properties. */
      public final class Main {
          public static void main(String[] arguments) throws Exception {
              var settings = new Settings(Path.of(arguments[0]));
              Server.start(settings.listener(), Main::answer);
              System.out.println("Listening on port " + settings.listener().getPort());
          }

          private static byte[] answer(byte[] bytes) {
              var request = Request.parse(bytes);
              System.out.println(request.api() + " in version " + request.header().apiVersion());
              if (request.api() == ApiKeys.API_VERSIONS) {
                  return request.respond(Versions.answer(request));
              }
              return null;
          }
      }

  - name: settings-self
    file: Settings.java
    from: "Node self()"
    task: true
    test: AddressTest
    alternative: |
      var address = listener();
      if (!file.getProperty("advertised.listeners", "").isBlank()) {
          address = plaintextAddress("advertised.listeners");
      }
      return new Node(Integer.valueOf(text("node.id")), address.getHostString(), address.getPort());

3:
  - name: topics
    file: Topics.java

  - name: request-data
    file: Request.java
    from: "T data("

  - name: create
    file: Topics.java
    from: "CreateTopicsResponseData create("

  - name: create-one
    file: Topics.java
    from: "private Errors createOne("

  - name: metadata-gets-topics
    file: MetadataRequests.java
    from: "record MetadataRequests("
    lines: 1
    replaces: |
      record MetadataRequests(Node self) {

  - name: partitions
    file: MetadataRequests.java
    from: "if (topics.partitionCount(name) == 0)"
    to: "return topic;"
    replaces: |
      return topic.setErrorCode(Errors.UNKNOWN_TOPIC_OR_PARTITION.code());

  - name: all-topics
    file: MetadataRequests.java
    from: "for (var name :"
    lines: 1
    imports:
      - java.util.List
    replaces: |
      for (var name : asked.isAllTopics() ? List.<String>of() : asked.topics()) {

  - name: broker-has-topics
    file: Broker.java
    from: "private final Topics topics"
    to: "Broker(Node self)"
    imports:
      - org.apache.kafka.common.Node
    replaces: |
      private final MetadataRequests metadata;

      Broker(Node self) {
          this.metadata = new MetadataRequests(self);
      }

  - name: handle-create
    file: Broker.java
    from: "case CREATE_TOPICS"

  - name: lock
    file: Broker.java
    from: "synchronized (topics)"
    replaces: |
      response = handle(request);

  - name: offer-configs
    file: Versions.java
    from: "DESCRIBE_CONFIGS"

  - name: describe-configs
    file: MetadataRequests.java
    from: "DescribeConfigsResponseData describeConfigs("

  - name: handle-configs
    file: Broker.java
    from: "case DESCRIBE_CONFIGS"

  - name: validate
    file: Topics.java
    from: "Errors validate("
    task: true
    test: NewTopicTest
    alternative: |
      if (existing.stream().anyMatch(name::equals)) {
          return Errors.TOPIC_ALREADY_EXISTS;
      }
      var isLegal = name.chars()
          .allMatch(c -> c < 128 && Character.isLetterOrDigit(c) || "._-".indexOf(c) >= 0);
      if (!isLegal || name.isEmpty() || name.length() > 249) {
          return Errors.INVALID_TOPIC_EXCEPTION;
      }
      return count > 0 && count <= MAX_PARTITIONS ? Errors.NONE : Errors.INVALID_PARTITIONS;
