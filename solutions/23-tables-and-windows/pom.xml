<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>brokerfromscratch</groupId>
    <artifactId>solutions</artifactId>
    <version>27-SNAPSHOT</version>
  </parent>
  <artifactId>solution-23-tables-and-windows</artifactId>
  <name>solutions/23-tables-and-windows</name>
  <description>An application, not a layer: averages, reports and alarms with Kafka Streams</description>

  <properties>
    <checks.kit>stream-testkit</checks.kit>
    <checks.helpers.left.out>wordcount/*</checks.helpers.left.out>
    <checks.fixtures.of>12-word-count</checks.fixtures.of>
  </properties>

  <dependencies>
    <dependency>
      <groupId>brokerfromscratch</groupId>
      <artifactId>solution-12-word-count</artifactId>
    </dependency>
    <dependency>
      <groupId>org.slf4j</groupId>
      <artifactId>slf4j-api</artifactId>
    </dependency>
  </dependencies>
</project>
