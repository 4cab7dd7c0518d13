lab: "31"
name: own-topics
title: A socket, and topics
packageName: ownbroker
minutes: 190
taskMinutes: 70
learn: open a socket and answer a Kafka client's first requests
moment: An unmodified Admin client creates two topics on your broker and lists them.

steps:
  - number: 1
    title: Answer ApiVersions
    kind: core
    minutes: 70
    taskMinutes: 18
    file: Server.java, Frames.java, Request.java, Versions.java
    hints:
      - level: question
        text: |
          How do you know where one request ends and the next begins? And while you wait for one client's next request, who serves
          a second client?
      - level: idea
        text: |
          Give each accepted socket its own thread, which runs a loop: read an int, read exactly that many bytes, parse them,
          build the response, write its length and its bytes, and flush. On an EOFException or an absurd length, close only that
          connection. Load the settings into a java.util.Properties.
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
    taskMinutes: 15
    file: Settings.java, MetadataRequests.java
    hints:
      - level: question
        text: |
          Your settings contain two addresses. Which one do you listen on, and which one must a client use for its next
          connection?
      - level: idea
        text: |
          The Metadata response lists one broker: your node.id, with the host and port from advertised.listeners. Use the same id
          for the controller. Add an entry for each topic in the request; for now, every entry carries an error.
      - level: code
        text: |
          host and port:  from advertised.listeners, or from listeners if that isn't set
          var response = new MetadataResponseData().setClusterId("mine").setControllerId(id);
          response.brokers().add(new MetadataResponseBroker().setNodeId(id).setHost(host).setPort(port));
          for (var name : request.isAllTopics() ? yourTopics : request.topics())          // request is a MetadataRequest
              response.topics().add(new MetadataResponseTopic().setName(name).setErrorCode(Errors.UNKNOWN_TOPIC_OR_PARTITION.code()));

  - number: 3
    title: Create topics
    kind: core
    minutes: 45
    taskMinutes: 27
    file: Topics.java, Broker.java
    hints:
      - level: question
        text: |
          Two clients create the same topic at the same moment, on different threads. What keeps them from both succeeding?
      - level: idea
        text: |
          A map from topic names to partitions is enough, with one lock held during each request. Handle each topic separately:
          reject an invalid name, a name that already exists, or an invalid number of partitions. Otherwise create the topic,
          unless validateOnly is set. A partition count of -1 means one partition.
      - level: code
        text: |
          for (var topic : request.data().topics())
              response.topics().add(new CreatableTopicResult().setName(topic.name()).setErrorCode(create(topic).code()));
          in create, once a count of -1 has become 1:
              if (!name.matches("[a-zA-Z0-9._-]{1,249}")) return Errors.INVALID_TOPIC_EXCEPTION;
              if (the topic exists) return Errors.TOPIC_ALREADY_EXISTS;
              if (count < 1 || count > MAX_PARTITIONS) return Errors.INVALID_PARTITIONS;
          and in Metadata, for each partition:
              new MetadataResponsePartition().setPartitionIndex(i).setLeaderId(id).setReplicaNodes(List.of(id)).setIsrNodes(List.of(id))
