<?xml version="1.0" encoding="UTF-8"?>
<!-- The Spring edition of the failure tests, for an IDE. `lab` also downloads Spring with this pom, when lab 43 is first used. -->
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>org.springframework.boot</groupId>
    <artifactId>spring-boot-starter-parent</artifactId>
    <version>4.2.1</version>
    <relativePath/>
  </parent>
  <groupId>shipping</groupId>
  <artifactId>spring-failure-tests</artifactId>
  <version>1</version>

  <properties>
    <java.version>25</java.version>
    <!-- what `lab` downloads; it has Kafka's client already -->
    <includeGroupIds>org.springframework,io.micrometer,commons-logging</includeGroupIds>
    <!-- a fast start -->
    <argLine>-XX:TieredStopAtLevel=1</argLine>
    <!-- the tests provoke warnings; they are in target/surefire-reports -->
    <maven.test.redirectTestOutputToFile>true</maven.test.redirectTestOutputToFile>
    <jar.skipIfEmpty>true</jar.skipIfEmpty>
    <maven.install.skip>true</maven.install.skip>
  </properties>

  <dependencies>
    <dependency>
      <groupId>org.springframework.boot</groupId>
      <artifactId>spring-boot-starter-kafka</artifactId>
    </dependency>
  </dependencies>

  <build>
    <testSourceDirectory>src</testSourceDirectory>
    <plugins>
      <plugin>
        <artifactId>maven-compiler-plugin</artifactId>
        <configuration>
          <!-- otherwise, maven.compiler.release in a settings.xml would override it -->
          <release>${java.version}</release>
        </configuration>
      </plugin>
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>build-helper-maven-plugin</artifactId>
        <executions>
          <execution>
            <goals>
              <goal>add-test-source</goal>
            </goals>
            <configuration>
              <sources>
                <source>given</source>
                <source>answers</source>
              </sources>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <id>tests</id>
      <activation>
        <property>
          <name>!lab.jars</name>
        </property>
      </activation>
      <dependencies>
        <dependency>
          <groupId>brokerfromscratch</groupId>
          <artifactId>mini-broker-junit</artifactId>
          <version>27-SNAPSHOT</version>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>org.springframework.boot</groupId>
          <artifactId>spring-boot-starter-test</artifactId>
          <scope>test</scope>
        </dependency>
      </dependencies>
    </profile>
  </profiles>
</project>
