<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>brokerfromscratch</groupId>
    <artifactId>broker-from-scratch</artifactId>
    <version>27-SNAPSHOT</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>brokers</artifactId>
  <name>mini-broker/cluster</name>
  <description>Clusters on one machine: for tests, JShell and the lab command</description>

  <properties>
    <!-- all its tests run from the second tier on, with or without the tag `long` -->
    <maven.test.skip>${skip.brokers.tools}</maven.test.skip>
    <groups/>
  </properties>

  <dependencies>
    <dependency>
      <!-- only for the package minibroker.text -->
      <groupId>brokerfromscratch</groupId>
      <artifactId>solution-00-event-loop</artifactId>
    </dependency>
    <dependency>
      <!-- for nodes in threads; a program that starts only processes needs no broker on its class path -->
      <groupId>brokerfromscratch</groupId>
      <artifactId>mini-broker</artifactId>
      <optional>true</optional>
    </dependency>
    <dependency>
      <!-- only for a trace -->
      <groupId>brokerfromscratch</groupId>
      <artifactId>wire-testkit</artifactId>
      <optional>true</optional>
    </dependency>
    <dependency>
      <groupId>org.apache.kafka</groupId>
      <artifactId>kafka-clients</artifactId>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <!-- A broker's start costs a second of class loading, and its AOT cache saves most of that. This module's tests use it, too. -->
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>exec-maven-plugin</artifactId>
        <executions>
          <execution>
            <id>aot-cache</id>
            <phase>process-classes</phase>
            <goals>
              <goal>exec</goal>
            </goals>
            <configuration>
              <!-- a learner waits for the build of `lab`, which makes the cache afterwards -->
              <skip>${lab.jars}</skip>
              <executable>${java.home}/bin/java</executable>
              <arguments>
                <argument>-cp</argument>
                <argument>${project.build.outputDirectory}</argument>
                <argument>brokerfromscratch.brokers.machine.BrokerCache</argument>
                <argument>${project.basedir}/../target/mini-broker.jar</argument>
              </arguments>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
