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
  <artifactId>incidents</artifactId>
  <name>labs/tools/incidents</name>
  <description>The clusters of `lab incident`: each has a problem, and a verdict that tells whether it is repaired</description>

  <properties>
    <!-- all its tests run from the second tier on, with or without the tag `long` -->
    <maven.test.skip>${skip.lab}</maven.test.skip>
    <groups/>
  </properties>

  <dependencies>
    <dependency>
      <groupId>brokerfromscratch</groupId>
      <artifactId>lab-command</artifactId>
    </dependency>
    <dependency>
      <groupId>brokerfromscratch</groupId>
      <artifactId>solution-40-schemas</artifactId>
    </dependency>
    <dependency>
      <!-- for its graphs and alerts, without the web server -->
      <groupId>brokerfromscratch</groupId>
      <artifactId>console</artifactId>
      <version>${project.version}</version>
      <exclusions>
        <exclusion>
          <groupId>*</groupId>
          <artifactId>*</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>org.slf4j</groupId>
      <artifactId>slf4j-api</artifactId>
    </dependency>
  </dependencies>

  <build>
    <finalName>lab-incidents</finalName>
  </build>

  <profiles>
    <profile>
      <id>tests-with-brokers</id>
      <activation>
        <property>
          <name>!lab.jars</name>
        </property>
      </activation>
      <dependencies>
        <dependency>
          <!-- the tests start its jar, so it must be built first -->
          <groupId>brokerfromscratch</groupId>
          <artifactId>mini-broker</artifactId>
          <scope>test</scope>
        </dependency>
      </dependencies>
      <build>
        <plugins>
          <!-- the tests need our jars, so Failsafe runs them -->
          <plugin>
            <artifactId>maven-surefire-plugin</artifactId>
            <configuration>
              <skip>true</skip>
            </configuration>
          </plugin>
          <plugin>
            <artifactId>maven-failsafe-plugin</artifactId>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
