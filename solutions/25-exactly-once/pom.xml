<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>brokerfromscratch</groupId>
    <artifactId>solutions</artifactId>
    <version>27-SNAPSHOT</version>
  </parent>
  <artifactId>solution-25-exactly-once</artifactId>
  <name>solutions/25-exactly-once</name>
  <description>An application, not a layer: exactly-once processing on the small engine</description>

  <properties>
    <checks.kit>stream-testkit</checks.kit>
    <checks.helpers.left.out>**/Meters.java,ministreams/*.java</checks.helpers.left.out>
    <checks.fixtures.of>24-stream-engine</checks.fixtures.of>
  </properties>

  <dependencies>
    <dependency>
      <groupId>brokerfromscratch</groupId>
      <artifactId>solution-24-stream-engine</artifactId>
    </dependency>
    <dependency>
      <groupId>org.slf4j</groupId>
      <artifactId>slf4j-api</artifactId>
    </dependency>
    <!-- named here, so that the kit of the checks doesn't change the order of the main class path and cause a new compilation -->
    <dependency>
      <groupId>org.apache.kafka</groupId>
      <artifactId>kafka-streams</artifactId>
    </dependency>
  </dependencies>
</project>
