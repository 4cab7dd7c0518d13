<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>brokerfromscratch</groupId>
    <artifactId>solutions</artifactId>
    <version>27-SNAPSHOT</version>
  </parent>
  <artifactId>solution-14-leader-epochs</artifactId>
  <name>solutions/14-leader-epochs</name>
  <description>Where the logs of a leader and a follower diverge, and what the follower removes</description>

  <properties>
    <checks.kit>stories</checks.kit>
    <checks.helpers.left.out>**/shell/*,minibroker/replication/*</checks.helpers.left.out>
    <checks.fixtures.of>13-replication</checks.fixtures.of>
  </properties>

  <dependencies>
    <dependency>
      <groupId>brokerfromscratch</groupId>
      <artifactId>solution-13-replication</artifactId>
    </dependency>
    <dependency>
      <groupId>brokerfromscratch</groupId>
      <artifactId>simulator</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>brokerfromscratch</groupId>
      <artifactId>solution-11-compaction</artifactId>
      <scope>test</scope>
    </dependency>
    <!-- named here, so that the kit of the checks doesn't change the order of the main class path and cause a new compilation -->
    <dependency>
      <groupId>brokerfromscratch</groupId>
      <artifactId>solution-05-metadata</artifactId>
    </dependency>
    <dependency>
      <groupId>brokerfromscratch</groupId>
      <artifactId>solution-00-event-loop</artifactId>
    </dependency>
  </dependencies>
</project>
