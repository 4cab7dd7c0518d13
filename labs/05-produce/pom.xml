<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>brokerfromscratch</groupId>
    <artifactId>labs</artifactId>
    <version>27-SNAPSHOT</version>
  </parent>
  <artifactId>lab-05-produce</artifactId>
  <name>labs/05-produce</name>
  <description>Your produce: one response for many partitions, the partition of a key, what a producer may send</description>

  <dependencies>
    <!-- the classes of this layer that are given, and the layers below it; yours come first -->
    <dependency>
      <groupId>brokerfromscratch</groupId>
      <artifactId>solution-05-produce</artifactId>
    </dependency>
  </dependencies>
</project>
