<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>brokerfromscratch</groupId>
    <artifactId>broker-from-scratch</artifactId>
    <version>27-SNAPSHOT</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>wire-testkit</artifactId>
  <name>mini-broker/wire-testkit</name>
  <description>Calls a request handler without a connection, and puts requests and responses into words. The tests of the layers use it, so it cannot be a part of mini-broker/cluster</description>

  <dependencies>
    <dependency>
      <groupId>brokerfromscratch</groupId>
      <artifactId>solution-04-wire</artifactId>
    </dependency>
  </dependencies>
</project>
