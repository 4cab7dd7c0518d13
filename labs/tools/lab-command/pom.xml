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
  <artifactId>lab-command</artifactId>
  <name>labs/tools/lab-command</name>
  <description>The lab command. It knows the broker only as a jar to start and a protocol to speak: no layer is on its class path</description>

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
      <!-- reads the roster of `lab grade` -->
      <groupId>com.fasterxml.jackson.dataformat</groupId>
      <artifactId>jackson-dataformat-csv</artifactId>
    </dependency>
    <dependency>
      <!-- silenced by simplelogger.properties: what the clients have to say while a broker is dead is not for the reader -->
      <groupId>org.slf4j</groupId>
      <artifactId>slf4j-simple</artifactId>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <!-- Kafka's jars are beside ours, and not in it, because compressing them again would be most of the time of shading -->
      <plugin>
        <artifactId>maven-resources-plugin</artifactId>
        <executions>
          <execution>
            <id>kafka-jars</id>
            <phase>prepare-package</phase>
            <goals>
              <goal>copy-resources</goal>
            </goals>
            <configuration>
              <outputDirectory>${project.build.directory}</outputDirectory>
              <resources>
                <resource>
                  <directory>${settings.localRepository}/org/apache/kafka/kafka-clients/${kafka.version}</directory>
                  <includes>kafka-clients-${kafka.version}.jar</includes>
                </resource>
                <resource>
                  <directory>${settings.localRepository}/org/apache/kafka/kafka-streams/${kafka.version}</directory>
                  <includes>kafka-streams-${kafka.version}.jar</includes>
                </resource>
              </resources>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-shade-plugin</artifactId>
        <executions>
          <execution>
            <phase>package</phase>
            <goals>
              <goal>shade</goal>
            </goals>
            <configuration>
              <outputFile>${project.build.directory}/lab-command.jar</outputFile>
              <createDependencyReducedPom>false</createDependencyReducedPom>
              <artifactSet>
                <excludes>
                  <exclude>org.apache.kafka:kafka-clients</exclude>
                  <exclude>org.apache.kafka:kafka-streams</exclude>
                  <!-- codecs: the demo compresses nothing -->
                  <exclude>com.github.luben:zstd-jni</exclude>
                  <exclude>at.yawk.lz4:lz4-java</exclude>
                  <exclude>org.xerial.snappy:snappy-java</exclude>
                </excludes>
              </artifactSet>
              <filters>
                <filter>
                  <artifact>*:*</artifact>
                  <excludes>
                    <exclude>module-info.class</exclude>
                    <exclude>META-INF/MANIFEST.MF</exclude>
                    <exclude>META-INF/versions/*/module-info.class</exclude>
                  </excludes>
                </filter>
              </filters>
              <transformers>
                <transformer implementation="org.apache.maven.plugins.shade.resource.ManifestResourceTransformer">
                  <mainClass>brokerfromscratch.lab.main.Lab</mainClass>
                  <manifestEntries>
                    <!-- the codecs of kafka-clients load native code; JDK 24 and later warn of it otherwise -->
                    <Enable-Native-Access>ALL-UNNAMED</Enable-Native-Access>
                    <!-- with the commands for authors, if they are built -->
                    <Class-Path>kafka-clients-${kafka.version}.jar kafka-streams-${kafka.version}.jar ../../lab-author/target/author-${project.version}.jar</Class-Path>
                  </manifestEntries>
                </transformer>
                <transformer implementation="org.apache.maven.plugins.shade.resource.ServicesResourceTransformer"/>
                <transformer implementation="org.apache.maven.plugins.shade.resource.ApacheLicenseResourceTransformer"/>
                <transformer implementation="org.apache.maven.plugins.shade.resource.ApacheNoticeResourceTransformer"/>
              </transformers>
            </configuration>
          </execution>
        </executions>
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
  </profiles>
</project>
