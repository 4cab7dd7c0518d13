<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>brokerfromscratch</groupId>
    <artifactId>broker-from-scratch</artifactId>
    <version>6-SNAPSHOT</version>
    <relativePath>../../../pom.xml</relativePath>
  </parent>
  <artifactId>style</artifactId>
  <name>labs/tools/style-rules</name>
  <description>The house rules that Checkstyle can check, once for all sources of the repository</description>

  <dependencies>
    <dependency>
      <!-- as a library, because its Maven plugin brings a site generator in 200 more downloads -->
      <groupId>com.puppycrawl.tools</groupId>
      <artifactId>checkstyle</artifactId>
      <!-- the last one with the old parser, which reads Java 17 four times as fast as that of 10 to 12 -->
      <version>8.45.1</version>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <artifactId>maven-surefire-plugin</artifactId>
        <configuration>
          <!-- without stack traces, because the parser backtracks by throwing exceptions -->
          <argLine>-XX:+UseSerialGC -XX:TieredStopAtLevel=1 -XX:-StackTraceInThrowable -Duser.language= -Duser.region=</argLine>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
