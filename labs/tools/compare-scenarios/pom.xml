<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>brokerfromscratch</groupId>
    <artifactId>broker-from-scratch</artifactId>
    <version>5-SNAPSHOT</version>
    <relativePath>../../../pom.xml</relativePath>
  </parent>
  <artifactId>compare-scenarios</artifactId>
  <name>labs/tools/compare-scenarios</name>
  <description>`lab compare`: runs a scenario on two brokers, and shows the results side by side</description>

  <dependencies>
    <dependency>
      <groupId>brokerfromscratch</groupId>
      <artifactId>cluster-testkit</artifactId>
    </dependency>
  </dependencies>
</project>
