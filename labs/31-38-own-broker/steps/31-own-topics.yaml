lab: "31"
name: own-topics
title: A socket, and topics
packageName: ownbroker
minutes: 180
taskMinutes: 55
learn: "open a socket, and answer the first requests of a Kafka client"
moment: "An unmodified Admin creates two topics on your broker, and lists them."

steps:
  - number: 1
    title: Answer ApiVersions
    kind: core
    minutes: 60
    taskMinutes: 3
    file: Server.java, Frames.java, Request.java, Versions.java
    hints:
      - level: question
        text: |
          How do you know where one request ends and the next begins? And who serves a second client while you wait for the next request of the first?
      - level: idea
        text: |
          Give each accepted socket a thread. It loops: read an int, read exactly that many bytes, parse them, make the response, write its length and its bytes,
          and flush. At an EOFException, or if a length is absurd, close only that connection. The settings are a java.util.Properties.
      - level: code
        text: |
          var bytes = new byte[in.readInt()];  in.readFully(bytes);              // in is a DataInputStream
          var buffer = ByteBuffer.wrap(bytes);
          var header = RequestHeader.parse(buffer);
          var response = new ApiVersionsResponseData();
          response.apiKeys().add(new ApiVersion().setApiKey(api.id).setMinVersion(api.oldestVersion()).setMaxVersion(highest));
          var back = header.toResponseHeader();
          var answer = Utils.toArray(RequestUtils.serialize(back.data(), back.headerVersion(), response, header.apiVersion()));
          out.writeInt(answer.length);  out.write(answer);  out.flush();

  - number: 2
    title: Say who you are
    kind: core
    minutes: 50
    taskMinutes: 14
    file: Settings.java, MetadataRequests.java
    hints:
      - level: question
        text: |
          Your settings have two addresses. Which one do you listen on, and which one must a client use for its next connection?
      - level: idea
        text: |
          Metadata has one broker: your node.id, with host and port from advertised.listeners. The same id is the controller. Each topic that the request names
          gets an entry, for now with an error.
      - level: code
        text: |
          var response = new MetadataResponseData().setClusterId("mine").setControllerId(id);
          response.brokers().add(new MetadataResponseBroker().setNodeId(id).setHost(host).setPort(port));
          for (var name : request.isAllTopics() ? yourTopics : request.topics())          // request is a MetadataRequest
              response.topics().add(new MetadataResponseTopic().setName(name).setErrorCode(Errors.UNKNOWN_TOPIC_OR_PARTITION.code()));

  - number: 3
    title: Create topics
    kind: core
    minutes: 45
    taskMinutes: 25
    file: Topics.java, Broker.java
    hints:
      - level: question
        text: |
          Two clients create the same topic at the same moment, in two threads. What keeps both from succeeding?
      - level: idea
        text: |
          A map from the name to the partitions is enough, with one lock around each request. Decide separately for each topic: a bad name, a name
          that exists, a bad number of partitions, or else create it, unless the request says validateOnly. -1 partitions means one.
      - level: code
        text: |
          for (var topic : request.data().topics())
              response.topics().add(new CreatableTopicResult().setName(topic.name()).setErrorCode(create(topic).code()));
          and in Metadata, for each partition:
              new MetadataResponsePartition().setPartitionIndex(i).setLeaderId(id).setReplicaNodes(List.of(id)).setIsrNodes(List.of(id))
