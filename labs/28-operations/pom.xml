<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>brokerfromscratch</groupId>
    <artifactId>labs</artifactId>
    <version>27-SNAPSHOT</version>
  </parent>
  <artifactId>lab-28-operations</artifactId>
  <name>labs/28-operations</name>
  <description>Your sizing of a cluster, your measurements, and your alarm</description>

  <dependencies>
    <!-- the classes that are given; yours come first -->
    <dependency>
      <groupId>brokerfromscratch</groupId>
      <artifactId>solution-28-operations</artifactId>
    </dependency>
  </dependencies>
</project>
