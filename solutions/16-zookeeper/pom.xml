<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>brokerfromscratch</groupId>
    <artifactId>solutions</artifactId>
    <version>27-SNAPSHOT</version>
  </parent>
  <artifactId>solution-16-zookeeper</artifactId>
  <name>solutions/16-zookeeper</name>
  <description>The controller and the metadata on Apache ZooKeeper</description>

  <properties>
    <checks.helpers.left.out>**/shell/*</checks.helpers.left.out>
  </properties>

  <dependencies>
    <dependency>
      <groupId>brokerfromscratch</groupId>
      <artifactId>solution-15-controller</artifactId>
    </dependency>
  </dependencies>

  <profiles>
    <!-- the step checks start a ZooKeeper server -->
    <profile>
      <id>step-checks</id>
      <activation>
        <property>
          <name>!lab.jars</name>
        </property>
      </activation>
      <dependencies>
        <dependency>
          <groupId>brokerfromscratch</groupId>
          <artifactId>zookeeper-server</artifactId>
          <type>pom</type>
        </dependency>
      </dependencies>
    </profile>
  </profiles>
</project>
