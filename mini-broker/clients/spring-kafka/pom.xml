<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <groupId>brokerfromscratch</groupId>
  <artifactId>spring-transactions</artifactId>
  <version>1</version>
  <packaging>pom</packaging>
  <description>Runs the programs in this folder. A project of its own, so that no other build downloads Spring.</description>

  <properties>
    <bootstrap>127.0.0.1:9092</bootstrap>
    <program>SpringTransactions.java</program>
  </properties>

  <dependencies>
    <dependency>
      <groupId>org.springframework.kafka</groupId>
      <artifactId>spring-kafka</artifactId>
      <version>4.2.1</version>
    </dependency>
    <dependency>
      <groupId>org.slf4j</groupId>
      <artifactId>slf4j-nop</artifactId>
      <version>2.0.20</version>
    </dependency>
    <dependency>
      <!-- or Maven would pick the version 1.7 of kafka-clients, which doesn't find the logger -->
      <groupId>org.slf4j</groupId>
      <artifactId>slf4j-api</artifactId>
      <version>2.0.20</version>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>exec-maven-plugin</artifactId>
        <version>3.8.1</version>
        <configuration>
          <executable>${java.home}/bin/java</executable>
          <arguments>
            <argument>-classpath</argument>
            <classpath/>
            <argument>${program}</argument>
            <argument>${bootstrap}</argument>
          </arguments>
        </configuration>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <!-- the topology of lab 41, whose jar `lab` has installed -->
    <profile>
      <id>watchdog</id>
      <properties>
        <program>SpringWatchdog.java</program>
      </properties>
      <dependencies>
        <dependency>
          <groupId>brokerfromscratch</groupId>
          <artifactId>solution-41-everyday-streams</artifactId>
          <version>27-SNAPSHOT</version>
        </dependency>
        <dependency>
          <!-- Kafka Streams needs the client of its own release -->
          <groupId>org.apache.kafka</groupId>
          <artifactId>kafka-clients</artifactId>
          <version>4.4.0</version>
        </dependency>
      </dependencies>
    </profile>
  </profiles>
</project>
