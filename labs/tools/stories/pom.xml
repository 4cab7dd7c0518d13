<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>brokerfromscratch</groupId>
    <artifactId>broker-from-scratch</artifactId>
    <version>27-SNAPSHOT</version>
    <relativePath>../../../pom.xml</relativePath>
  </parent>
  <artifactId>stories</artifactId>
  <name>labs/tools/stories</name>
  <description>Seeded stories in the simulator, which are shortened and drawn when they fail, and recordings</description>

  <properties>
    <!-- all its tests run from the second tier on, with or without the tag `long` -->
    <maven.test.skip>${skip.lab}</maven.test.skip>
    <groups/>
  </properties>

  <dependencies>
    <dependency>
      <groupId>brokerfromscratch</groupId>
      <artifactId>assertions</artifactId>
    </dependency>
    <dependency>
      <groupId>brokerfromscratch</groupId>
      <artifactId>wire-testkit</artifactId>
    </dependency>
    <dependency>
      <groupId>brokerfromscratch</groupId>
      <artifactId>simulator</artifactId>
    </dependency>
    <dependency>
      <!-- to name the changes in the log of the metadata -->
      <groupId>brokerfromscratch</groupId>
      <artifactId>solution-05-metadata</artifactId>
    </dependency>
    <dependency>
      <!-- escapes HTML and SVG, also in the playground -->
      <groupId>org.owasp.encoder</groupId>
      <artifactId>encoder</artifactId>
    </dependency>
    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter</artifactId>
      <scope>compile</scope>
    </dependency>
  </dependencies>
</project>
