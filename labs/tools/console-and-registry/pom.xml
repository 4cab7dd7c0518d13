<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>brokerfromscratch</groupId>
    <artifactId>broker-from-scratch</artifactId>
    <version>25-SNAPSHOT</version>
    <relativePath>../../../pom.xml</relativePath>
  </parent>
  <artifactId>console-and-registry</artifactId>
  <name>labs/tools/console-and-registry</name>
  <description>Keeps the commands of release 5 working. The code is in web-console and registry-server</description>

  <!-- only so that `-am` builds them -->
  <dependencies>
    <dependency>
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
      <groupId>brokerfromscratch</groupId>
      <artifactId>registry-server</artifactId>
      <version>${project.version}</version>
      <exclusions>
        <exclusion>
          <groupId>*</groupId>
          <artifactId>*</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
  </dependencies>

  <build>
    <finalName>console-and-registry</finalName>
    <plugins>
      <plugin>
        <!-- a jar without classes, whose manifest starts the registry's jar -->
        <artifactId>maven-jar-plugin</artifactId>
        <configuration>
          <classesDirectory>${project.basedir}</classesDirectory>
          <includes>
            <include>pom.xml</include>
          </includes>
          <archive>
            <manifestEntries>
              <Main-Class>brokerfromscratch.registry.RegistryMain</Main-Class>
              <Class-Path>../../registry-server/target/registry.jar</Class-Path>
            </manifestEntries>
          </archive>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
