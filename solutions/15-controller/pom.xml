<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>brokerfromscratch</groupId>
    <artifactId>solutions</artifactId>
    <version>27-SNAPSHOT</version>
  </parent>
  <artifactId>solution-15-controller</artifactId>
  <name>solutions/15-controller</name>
  <description>Which brokers are alive, and which of them lead</description>

  <properties>
    <checks.kit>stories</checks.kit>
    <checks.helpers.left.out>**/shell/*</checks.helpers.left.out>
  </properties>

  <dependencies>
    <dependency>
      <groupId>brokerfromscratch</groupId>
      <artifactId>solution-14-leader-epochs</artifactId>
    </dependency>
    <dependency>
      <groupId>brokerfromscratch</groupId>
      <artifactId>simulator</artifactId>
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
