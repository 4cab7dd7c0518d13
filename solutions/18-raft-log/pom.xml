<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>brokerfromscratch</groupId>
    <artifactId>solutions</artifactId>
    <version>27-SNAPSHOT</version>
  </parent>
  <artifactId>solution-18-raft-log</artifactId>
  <name>solutions/18-raft-log</name>
  <description>Raft, second half: the metadata log on a majority of the nodes</description>

  <properties>
    <checks.kit>stories</checks.kit>
    <checks.helpers.left.out>**/shell/*</checks.helpers.left.out>
  </properties>

  <dependencies>
    <dependency>
      <groupId>brokerfromscratch</groupId>
      <artifactId>solution-05-metadata</artifactId>
    </dependency>
    <dependency>
      <groupId>brokerfromscratch</groupId>
      <artifactId>solution-17-raft-election</artifactId>
    </dependency>
    <dependency>
      <groupId>brokerfromscratch</groupId>
      <artifactId>simulator</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>
</project>
