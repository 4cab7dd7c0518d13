<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>brokerfromscratch</groupId>
    <artifactId>solutions</artifactId>
    <version>27-SNAPSHOT</version>
  </parent>
  <artifactId>solution-30-next-generation-groups</artifactId>
  <name>solutions/30-next-generation-groups</name>
  <description>Consumer groups with member epochs, whose partitions the broker assigns</description>

  <properties>
    <checks.helpers.left.out>**/SlowGroup.java</checks.helpers.left.out>
  </properties>

  <dependencies>
    <dependency>
      <groupId>brokerfromscratch</groupId>
      <artifactId>solution-21-transactions</artifactId>
    </dependency>
    <dependency>
      <groupId>brokerfromscratch</groupId>
      <artifactId>simulator</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>brokerfromscratch</groupId>
      <artifactId>wire-testkit</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>
</project>
