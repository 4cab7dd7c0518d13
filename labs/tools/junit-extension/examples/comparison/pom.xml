<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <groupId>shop</groupId>
  <artifactId>moved-comparison</artifactId>
  <version>1</version>
  <packaging>pom</packaging>
  <description>Keeps a command of release 3 working</description>

  <modules>
    <module>../../../../../mini-broker/junit/examples/comparison</module>
  </modules>

  <properties>
    <exec.skip>true</exec.skip>
    <exec.executable>none</exec.executable>
  </properties>

  <build>
    <defaultGoal>compile org.codehaus.mojo:exec-maven-plugin:3.6.2:exec</defaultGoal>
  </build>
</project>
