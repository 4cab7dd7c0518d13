<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>brokerfromscratch</groupId>
    <artifactId>labs</artifactId>
    <version>27-SNAPSHOT</version>
  </parent>
  <artifactId>lab-10-clients</artifactId>
  <name>labs/10-clients</name>
  <description>Your producer and your consumers for the readings of the ships</description>

  <dependencies>
    <!-- the classes that are given; yours come first -->
    <dependency>
      <groupId>brokerfromscratch</groupId>
      <artifactId>solution-10-clients</artifactId>
    </dependency>
    <!-- only for the open steps: todo(...) -->
    <dependency>
      <groupId>brokerfromscratch</groupId>
      <artifactId>solution-00-event-loop</artifactId>
    </dependency>
  </dependencies>
</project>
