<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>brokerfromscratch</groupId>
    <artifactId>labs</artifactId>
    <version>27-SNAPSHOT</version>
  </parent>
  <artifactId>lab-24-stream-engine</artifactId>
  <name>labs/24-stream-engine</name>
  <description>Your stream engine: tasks, stores and commits</description>

  <dependencies>
    <!-- the classes of this application that are given; yours come first -->
    <dependency>
      <groupId>brokerfromscratch</groupId>
      <artifactId>solution-24-stream-engine</artifactId>
    </dependency>
    <!-- only for the open steps: todo(...) -->
    <dependency>
      <groupId>brokerfromscratch</groupId>
      <artifactId>solution-00-event-loop</artifactId>
    </dependency>
  </dependencies>
</project>
