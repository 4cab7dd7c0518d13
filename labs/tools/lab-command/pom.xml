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
  <artifactId>lab-command</artifactId>
  <name>labs/tools/lab-command</name>
  <description>The lab command. It knows the broker only as a jar to start and a protocol to speak: no layer is on its class path</description>

  <properties>
    <!-- all its tests run from the second tier on, with or without the tag `long` -->
    <maven.test.skip>${skip.lab}</maven.test.skip>
    <groups/>
    <!-- All remaining modules wait for these tests. Each class has temporary folders of its own. -->
    <forkCount>2</forkCount>
    <main.class>brokerfromscratch.lab.main.Lab</main.class>
    <!-- the commands for authors -->
    <manifest.class.path>../../lab-author/target/author-${project.version}.jar</manifest.class.path>
  </properties>

  <dependencies>
    <dependency>
      <groupId>brokerfromscratch</groupId>
      <artifactId>brokers</artifactId>
    </dependency>
    <dependency>
      <groupId>org.apache.kafka</groupId>
      <artifactId>kafka-clients</artifactId>
    </dependency>
    <dependency>
      <!-- `lab demo` starts it -->
      <groupId>brokerfromscratch</groupId>
      <artifactId>solution-12-word-count</artifactId>
    </dependency>
    <dependency>
      <groupId>info.picocli</groupId>
      <artifactId>picocli</artifactId>
    </dependency>
    <dependency>
      <!-- `lab solution` shows what a step changes in the small broker -->
      <groupId>io.github.java-diff-utils</groupId>
      <artifactId>java-diff-utils</artifactId>
    </dependency>
    <dependency>
      <!-- the screen and the keys of `lab watch`; brings jline-terminal -->
      <groupId>org.jline</groupId>
      <artifactId>jline-terminal-jni</artifactId>
    </dependency>
    <dependency>
      <!-- lab.yaml, the catalogue of mistakes, results.json; brings Jackson's databind -->
      <groupId>com.fasterxml.jackson.dataformat</groupId>
      <artifactId>jackson-dataformat-yaml</artifactId>
    </dependency>
    <dependency>
      <!-- reads the roster of `lab grade`, and writes its tables -->
      <groupId>com.fasterxml.jackson.dataformat</groupId>
      <artifactId>jackson-dataformat-csv</artifactId>
    </dependency>
    <dependency>
      <!-- escapes the HTML of `lab grade` -->
      <groupId>org.owasp.encoder</groupId>
      <artifactId>encoder</artifactId>
    </dependency>
    <dependency>
      <groupId>org.yaml</groupId>
      <artifactId>snakeyaml</artifactId>
    </dependency>
    <dependency>
      <!-- silenced by simplelogger.properties: what the clients have to say while a broker is dead is not for the reader -->
      <groupId>org.slf4j</groupId>
      <artifactId>slf4j-simple</artifactId>
    </dependency>
  </dependencies>

  <build>
    <resources>
      <resource>
        <directory>src/main/resources</directory>
      </resource>
      <resource>
        <directory>src/main/resources-filtered</directory>
        <filtering>true</filtering>
      </resource>
      <!-- The process that runs checks has this module's plain jar, but no layer, because a learner's classes may replace it. -->
      <resource>
        <directory>../../../solutions/00-event-loop/target/classes</directory>
        <includes>
          <include>minibroker/text/*.class</include>
        </includes>
      </resource>
    </resources>
    <plugins>
      <plugin>
        <artifactId>maven-shade-plugin</artifactId>
        <configuration>
          <outputFile>${project.build.directory}/lab-command.jar</outputFile>
          <artifactSet>
            <excludes>
              <!-- its one package that we use is among the resources above -->
              <exclude>brokerfromscratch:solution-00-event-loop</exclude>
              <!-- codecs: the demo compresses nothing -->
              <exclude>com.github.luben:zstd-jni</exclude>
              <exclude>at.yawk.lz4:lz4-java</exclude>
              <exclude>org.xerial.snappy:snappy-java</exclude>
            </excludes>
          </artifactSet>
        </configuration>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <!-- not for `lab`, which builds without tests: its tests grade small labs, and for that they need what a lab's checks need -->
    <profile>
      <id>tests-of-checks</id>
      <activation>
        <property>
          <name>!lab.jars</name>
        </property>
      </activation>
      <dependencies>
        <dependency>
          <groupId>brokerfromscratch</groupId>
          <artifactId>testkit</artifactId>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>com.tngtech.archunit</groupId>
          <artifactId>archunit</artifactId>
          <scope>test</scope>
        </dependency>
      </dependencies>
    </profile>
    <!-- see the parent's profile of this name -->
    <profile>
      <id>generate</id>
      <properties>
        <maven.test.skip>false</maven.test.skip>
        <test>EverGivenTest</test>
      </properties>
    </profile>
  </profiles>
</project>
