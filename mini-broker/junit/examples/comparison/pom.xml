<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>org.springframework.boot</groupId>
    <artifactId>spring-boot-starter-parent</artifactId>
    <version>4.2.1</version>
    <relativePath/>
  </parent>
  <groupId>shop</groupId>
  <artifactId>comparison</artifactId>
  <version>1</version>
  <description>Measures mini-broker-junit and spring-kafka-test in the same project. mini-broker/TESTING.md has the commands</description>

  <properties>
    <brokers>1</brokers>
  </properties>

  <dependencies>
    <dependency>
      <groupId>org.springframework.kafka</groupId>
      <artifactId>spring-kafka</artifactId>
    </dependency>
    <dependency>
      <groupId>org.springframework.boot</groupId>
      <artifactId>spring-boot-starter-test</artifactId>
    </dependency>
  </dependencies>

  <build>
    <defaultGoal>compile exec:exec</defaultGoal>
    <directory>target/${side}</directory>
    <plugins>
      <plugin>
        <artifactId>maven-compiler-plugin</artifactId>
        <configuration>
          <includes>
            <include>**/FirstRecord.java</include>
            <include>**/${side}.java</include>
          </includes>
        </configuration>
      </plugin>
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>exec-maven-plugin</artifactId>
        <version>3.8.1</version>
        <configuration>
          <executable>${java.home}/bin/java</executable>
          <commandlineArgs>-cp %classpath comparison.${side} ${brokers}</commandlineArgs>
        </configuration>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <id>ours</id>
      <activation>
        <activeByDefault>true</activeByDefault>
      </activation>
      <properties>
        <side>Ours</side>
      </properties>
      <dependencies>
        <dependency>
          <groupId>brokerfromscratch</groupId>
          <artifactId>mini-broker-junit</artifactId>
          <version>27-SNAPSHOT</version>
        </dependency>
      </dependencies>
    </profile>
    <profile>
      <id>spring</id>
      <properties>
        <side>Spring</side>
      </properties>
      <dependencies>
        <dependency>
          <groupId>org.springframework.kafka</groupId>
          <artifactId>spring-kafka-test</artifactId>
        </dependency>
      </dependencies>
    </profile>
  </profiles>
</project>
