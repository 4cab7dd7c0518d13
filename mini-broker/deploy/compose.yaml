# Three brokers, which replicate everything. Any one of them may fail.
#
#   mvn -pl mini-broker -am package -DskipTests
#   docker compose -f mini-broker/deploy/compose.yaml up --build
#
# Clients connect to localhost:19092,localhost:29092,localhost:39092. With "--profile registry" before "up", there are also a schema
# registry (http://localhost:8081) and a REST proxy (http://localhost:8082).
#
# The profile "zookeeper" is another cluster: three brokers and three ZooKeeper servers. Its clients connect to
# localhost:19192,localhost:29192,localhost:39192. Name its brokers, or the first cluster starts, too:
#
#   docker compose -f mini-broker/deploy/compose.yaml --profile zookeeper up --build zk-broker-1 zk-broker-2 zk-broker-3
#
# The profile "sites" is two clusters of one broker, which MirrorMaker 2 copies into each other. Clients connect to east at
# localhost:19392, and to west at localhost:29392. The first command downloads MirrorMaker:
#
#   mvn -f mini-broker/deploy/connect-pom.xml
#   docker compose -f mini-broker/deploy/compose.yaml --profile sites up --build east west mirror-east mirror-west

x-broker: &broker
  image: &image mini-broker:27-SNAPSHOT
  pull_policy: never
  depends_on: &built {image: {condition: service_completed_successfully}}
  restart: unless-stopped
  stop_grace_period: 60s
  healthcheck:
    # env -i keeps the broker's JDK_JAVA_OPTIONS away from the probe
    test: [CMD, env, -i, /opt/java/bin/java, "@probe", --ready, "9092"]
    interval: 10s
    timeout: 10s
    start_period: 30s

x-settings: &settings
  KAFKA_PROCESS_ROLES: broker,controller
  KAFKA_CONTROLLER_QUORUM_VOTERS: 1@broker-1:9093,2@broker-2:9093,3@broker-3:9093
  # All interfaces, because a container's 127.0.0.1 cannot be reached from outside of it. Only this machine can connect to the
  # published ports below: they begin with 127.0.0.1.
  KAFKA_LISTENERS: PLAINTEXT://0.0.0.0:9092,CONTROLLER://0.0.0.0:9093,OUTSIDE://0.0.0.0:9094
  KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT,OUTSIDE:PLAINTEXT
  KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
  KAFKA_INTER_BROKER_LISTENER_NAME: PLAINTEXT
  KAFKA_DEFAULT_REPLICATION_FACTOR: 3
  KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: 3
  KAFKA_MIN_INSYNC_REPLICAS: 2

x-zookeeper: &zookeeper
  profiles: [zookeeper]
  image: zookeeper:3.9
  restart: unless-stopped

x-ensemble: &ensemble
  ZOO_SERVERS: server.1=zookeeper-1:2888:3888;2181 server.2=zookeeper-2:2888:3888;2181 server.3=zookeeper-3:2888:3888;2181
  ZOO_ADMINSERVER_ENABLED: "false"
  ZOO_AUTOPURGE_PURGEINTERVAL: 1

x-zk-broker: &zk-broker
  <<: *broker
  profiles: [zookeeper]
  depends_on:
    <<: *built
    zookeeper-1: {condition: service_started}
    zookeeper-2: {condition: service_started}
    zookeeper-3: {condition: service_started}

x-zk-settings: &zk-settings
  KAFKA_COORDINATION: zookeeper
  KAFKA_ZOOKEEPER_CONNECT: zookeeper-1:2181,zookeeper-2:2181,zookeeper-3:2181
  KAFKA_LISTENERS: PLAINTEXT://0.0.0.0:9092,OUTSIDE://0.0.0.0:9094
  KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: PLAINTEXT:PLAINTEXT,OUTSIDE:PLAINTEXT
  KAFKA_DEFAULT_REPLICATION_FACTOR: 3
  KAFKA_MIN_INSYNC_REPLICAS: 2

x-site: &site
  <<: *broker
  profiles: [sites]

x-site-settings: &site-settings
  KAFKA_NODE_ID: 1
  KAFKA_LISTENERS: PLAINTEXT://0.0.0.0:9092,OUTSIDE://0.0.0.0:9094
  KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: PLAINTEXT:PLAINTEXT,OUTSIDE:PLAINTEXT

x-mirror: &mirror
  profiles: [sites]
  image: ${JDK_IMAGE:-eclipse-temurin:25}
  entrypoint: [java, -Xmx384m, -Dorg.slf4j.simpleLogger.defaultLogLevel=warn, -cp, "/opt/connect/*",
    org.apache.kafka.connect.mirror.MirrorMaker, /opt/mirror-maker.properties]
  user: "10001:10001"
  restart: unless-stopped
  volumes:
    - {type: bind, source: ../target/connect, target: /opt/connect, read_only: true}
    - {type: bind, source: ./mirror-maker.properties, target: /opt/mirror-maker.properties, read_only: true}

services:
  # Builds the image for all brokers, and exits.
  image:
    image: *image
    pull_policy: never
    build:
      context: ..
      dockerfile: deploy/Dockerfile
    entrypoint: ["true"]
    network_mode: none

  broker-1:
    <<: *broker
    ports: ["127.0.0.1:19092:9094"]
    volumes: ["broker-1:/var/lib/mini-broker"]
    environment:
      <<: *settings
      KAFKA_NODE_ID: 1
      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://broker-1:9092,OUTSIDE://localhost:19092

  broker-2:
    <<: *broker
    ports: ["127.0.0.1:29092:9094"]
    volumes: ["broker-2:/var/lib/mini-broker"]
    environment:
      <<: *settings
      KAFKA_NODE_ID: 2
      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://broker-2:9092,OUTSIDE://localhost:29092

  broker-3:
    <<: *broker
    ports: ["127.0.0.1:39092:9094"]
    volumes: ["broker-3:/var/lib/mini-broker"]
    environment:
      <<: *settings
      KAFKA_NODE_ID: 3
      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://broker-3:9092,OUTSIDE://localhost:39092

  schema-registry:
    profiles: [registry]
    image: &karapace ghcr.io/aiven-open/karapace:6.2.0
    entrypoint: [python3, -m, karapace]
    restart: unless-stopped
    depends_on: [broker-1, broker-2, broker-3]
    ports: ["127.0.0.1:8081:8081"]
    environment:
      KARAPACE_BOOTSTRAP_URI: broker-1:9092,broker-2:9092,broker-3:9092
      # The image's health check makes its URL from these three, and has no defaults for them.
      KARAPACE_ADVERTISED_PROTOCOL: http
      KARAPACE_HOST: 0.0.0.0
      KARAPACE_PORT: 8081
      KARAPACE_LOG_LEVEL: INFO
      KARAPACE_KARAPACE_REGISTRY: "true"
      KARAPACE_ADVERTISED_HOSTNAME: schema-registry
      KARAPACE_REPLICATION_FACTOR: 3

  rest-proxy:
    profiles: [registry]
    image: *karapace
    entrypoint: [python3, -m, karapace.kafka_rest_apis]
    restart: unless-stopped
    depends_on: [schema-registry]
    ports: ["127.0.0.1:8082:8082"]
    environment:
      KARAPACE_BOOTSTRAP_URI: broker-1:9092,broker-2:9092,broker-3:9092
      KARAPACE_ADVERTISED_PROTOCOL: http
      KARAPACE_HOST: 0.0.0.0
      KARAPACE_PORT: 8082
      KARAPACE_LOG_LEVEL: INFO
      KARAPACE_KARAPACE_REST: "true"
      KARAPACE_REGISTRY_HOST: schema-registry
      # With the default, 1, a record that the proxy has acknowledged can be lost with its leader.
      KARAPACE_PRODUCER_ACKS: all

  zookeeper-1:
    <<: *zookeeper
    hostname: zookeeper-1
    volumes: ["zookeeper-1:/data", "zookeeper-1-log:/datalog"]
    environment:
      <<: *ensemble
      ZOO_MY_ID: 1

  zookeeper-2:
    <<: *zookeeper
    hostname: zookeeper-2
    volumes: ["zookeeper-2:/data", "zookeeper-2-log:/datalog"]
    environment:
      <<: *ensemble
      ZOO_MY_ID: 2

  zookeeper-3:
    <<: *zookeeper
    hostname: zookeeper-3
    volumes: ["zookeeper-3:/data", "zookeeper-3-log:/datalog"]
    environment:
      <<: *ensemble
      ZOO_MY_ID: 3

  zk-broker-1:
    <<: *zk-broker
    ports: ["127.0.0.1:19192:9094"]
    volumes: ["zk-broker-1:/var/lib/mini-broker"]
    environment:
      <<: *zk-settings
      KAFKA_NODE_ID: 1
      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://zk-broker-1:9092,OUTSIDE://localhost:19192

  zk-broker-2:
    <<: *zk-broker
    ports: ["127.0.0.1:29192:9094"]
    volumes: ["zk-broker-2:/var/lib/mini-broker"]
    environment:
      <<: *zk-settings
      KAFKA_NODE_ID: 2
      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://zk-broker-2:9092,OUTSIDE://localhost:29192

  zk-broker-3:
    <<: *zk-broker
    ports: ["127.0.0.1:39192:9094"]
    volumes: ["zk-broker-3:/var/lib/mini-broker"]
    environment:
      <<: *zk-settings
      KAFKA_NODE_ID: 3
      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://zk-broker-3:9092,OUTSIDE://localhost:39192

  east:
    <<: *site
    ports: ["127.0.0.1:19392:9094"]
    volumes: ["east:/var/lib/mini-broker"]
    environment:
      <<: *site-settings
      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://east:9092,OUTSIDE://localhost:19392

  west:
    <<: *site
    ports: ["127.0.0.1:29392:9094"]
    volumes: ["west:/var/lib/mini-broker"]
    environment:
      <<: *site-settings
      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://west:9092,OUTSIDE://localhost:29392

  # Each MirrorMaker reads from the other site, and writes to the site in its name.
  mirror-east:
    <<: *mirror
    command: [--clusters, east]
    depends_on: {east: {condition: service_healthy}}

  mirror-west:
    <<: *mirror
    command: [--clusters, west]
    depends_on: {west: {condition: service_healthy}}

volumes:
  broker-1:
  broker-2:
  broker-3:
  zookeeper-1:
  zookeeper-1-log:
  zookeeper-2:
  zookeeper-2-log:
  zookeeper-3:
  zookeeper-3-log:
  zk-broker-1:
  zk-broker-2:
  zk-broker-3:
  east:
  west:
