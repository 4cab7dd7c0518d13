<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>brokerfromscratch</groupId>
    <artifactId>labs</artifactId>
    <version>27-SNAPSHOT</version>
  </parent>
  <artifactId>lab-18-raft-log</artifactId>
  <name>labs/18-raft-log</name>
  <description>Your Raft log: commit, truncate, load a snapshot</description>

  <dependencies>
    <!-- the classes of this layer that are given, and the layers below it; yours come first -->
    <dependency>
      <groupId>brokerfromscratch</groupId>
      <artifactId>solution-18-raft-log</artifactId>
    </dependency>
  </dependencies>
</project>
