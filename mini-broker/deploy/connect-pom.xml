<?xml version="1.0" encoding="UTF-8"?>
<!-- Downloads Kafka Connect with MirrorMaker 2 and the file connectors. No module, so that no build downloads them. -->
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <groupId>brokerfromscratch</groupId>
  <artifactId>connect-jars</artifactId>
  <version>1</version>
  <packaging>pom</packaging>

  <properties>
    <!-- ConnectJars.java has the same version. Connect needs the kafka-clients of its own release, and brings it -->
    <connect.version>4.4.0</connect.version>
    <outputDirectory>${project.basedir}/../target/connect</outputDirectory>
  </properties>

  <dependencies>
    <dependency>
      <groupId>org.apache.kafka</groupId>
      <artifactId>connect-mirror</artifactId>
      <version>${connect.version}</version>
    </dependency>
    <dependency>
      <groupId>org.apache.kafka</groupId>
      <artifactId>connect-file</artifactId>
      <version>${connect.version}</version>
    </dependency>
    <dependency>
      <groupId>org.slf4j</groupId>
      <artifactId>slf4j-simple</artifactId>
      <version>2.0.20</version>
    </dependency>
    <dependency>
      <!-- or Maven would pick the version 1.7 of kafka-clients, which doesn't find the logger -->
      <groupId>org.slf4j</groupId>
      <artifactId>slf4j-api</artifactId>
      <version>2.0.20</version>
    </dependency>
  </dependencies>

  <build>
    <defaultGoal>dependency:copy-dependencies</defaultGoal>
  </build>
</project>
