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
  <artifactId>style</artifactId>
  <packaging>pom</packaging>
  <name>labs/tools/style-rules</name>
  <description>The house rules that Checkstyle can check, once for all sources of the repository</description>

  <build>
    <plugins>
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>properties-maven-plugin</artifactId>
        <version>1.2.1</version>
        <executions>
          <execution>
            <phase>initialize</phase>
            <goals>
              <goal>read-project-properties</goal>
            </goals>
            <configuration>
              <files>
                <file>${project.basedir}/older-files.properties</file>
              </files>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-checkstyle-plugin</artifactId>
        <version>3.6.0</version>
        <dependencies>
          <dependency>
            <!-- the last one that runs on Java 17 -->
            <groupId>com.puppycrawl.tools</groupId>
            <artifactId>checkstyle</artifactId>
            <version>12.3.1</version>
          </dependency>
        </dependencies>
        <executions>
          <execution>
            <phase>process-sources</phase>
            <goals>
              <goal>check</goal>
            </goals>
            <configuration>
              <configLocation>${project.basedir}/checkstyle.xml</configLocation>
              <sourceDirectories>
                <sourceDirectory>${project.basedir}/../../..</sourceDirectory>
              </sourceDirectories>
              <includes>*/src/**/*.java,*/*/src/**/*.java,labs/tools/*/src/**/*.java,mini-broker/bench/**/*.java,solutions/*/bench/*.java,mini-broker/clients/**/*.java,mini-broker/*/examples/**/*.java,solutions/*/answers/**/*.java</includes>
              <!-- the starters of the labs are generated, and then they are a learner's -->
              <excludes>labs/0*/src/main/**,labs/1*/src/main/**,labs/2*/src/main/**,labs/3*/src/main/**,labs/4*/src/main/**,${older.files}</excludes>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
