<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>brokerfromscratch</groupId>
    <artifactId>broker-from-scratch</artifactId>
    <version>4-SNAPSHOT</version>
    <relativePath>../../../pom.xml</relativePath>
  </parent>
  <artifactId>testkit</artifactId>
  <name>labs/tools/lab-testkit</name>
  <description>A Kafka for tests: clusters to start, kill and restart, stock clients with little patience, and a client for virtual time</description>

  <dependencies>
    <dependency>
      <groupId>brokerfromscratch</groupId>
      <artifactId>assertions</artifactId>
    </dependency>
    <dependency>
      <groupId>brokerfromscratch</groupId>
      <artifactId>stories</artifactId>
    </dependency>
    <dependency>
      <groupId>brokerfromscratch</groupId>
      <artifactId>stream-testkit</artifactId>
    </dependency>
    <dependency>
      <groupId>brokerfromscratch</groupId>
      <artifactId>brokers</artifactId>
    </dependency>
    <dependency>
      <groupId>brokerfromscratch</groupId>
      <artifactId>mini-broker</artifactId>
    </dependency>
    <dependency>
      <groupId>brokerfromscratch</groupId>
      <artifactId>simulator</artifactId>
    </dependency>
    <dependency>
      <groupId>brokerfromscratch</groupId>
      <artifactId>wire-testkit</artifactId>
    </dependency>
    <dependency>
      <groupId>org.apache.kafka</groupId>
      <artifactId>kafka-clients</artifactId>
    </dependency>
    <dependency>
      <!-- ClusterTest is a JUnit extension: here JUnit is no test dependency but the subject -->
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter</artifactId>
      <scope>compile</scope>
    </dependency>
    <!-- what a lab's checks may use besides -->
    <dependency>
      <groupId>org.assertj</groupId>
      <artifactId>assertj-core</artifactId>
      <scope>compile</scope>
    </dependency>
    <dependency>
      <groupId>org.awaitility</groupId>
      <artifactId>awaitility</artifactId>
    </dependency>
    <dependency>
      <!-- for the brokers that run in the JVM of a check; the parent would only use it for tests of this module -->
      <groupId>org.slf4j</groupId>
      <artifactId>slf4j-simple</artifactId>
      <scope>runtime</scope>
    </dependency>
    <!-- for lab 08: strategies for consumers, which are not a part of the broker -->
    <dependency>
      <groupId>brokerfromscratch</groupId>
      <artifactId>solution-08-assignment</artifactId>
    </dependency>
    <!-- for lab 10: an SQL database, and a validator for JSON Schema -->
    <dependency>
      <groupId>brokerfromscratch</groupId>
      <artifactId>solution-10-clients</artifactId>
    </dependency>
    <!-- for lab 12: Kafka Streams -->
    <dependency>
      <groupId>brokerfromscratch</groupId>
      <artifactId>solution-12-word-count</artifactId>
    </dependency>
    <!-- for the other labs about stream processing -->
    <dependency>
      <groupId>brokerfromscratch</groupId>
      <artifactId>solution-23-tables-and-windows</artifactId>
    </dependency>
    <dependency>
      <groupId>brokerfromscratch</groupId>
      <artifactId>solution-24-stream-engine</artifactId>
    </dependency>
    <dependency>
      <groupId>brokerfromscratch</groupId>
      <artifactId>solution-25-exactly-once</artifactId>
    </dependency>
    <!-- for lab 26: the finished manifests, and a parser for them -->
    <dependency>
      <groupId>brokerfromscratch</groupId>
      <artifactId>solution-26-kubernetes</artifactId>
    </dependency>
    <!-- for lab 29: the clients for two sites -->
    <dependency>
      <groupId>brokerfromscratch</groupId>
      <artifactId>solution-29-two-sites</artifactId>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <artifactId>maven-compiler-plugin</artifactId>
        <executions>
          <!-- The fixtures of a lab are beside its checks. This jar has them, too, for JShell and for the checks of other labs. -->
          <execution>
            <id>default-compile</id>
            <configuration>
              <compileSourceRoots>
                <root>${project.build.sourceDirectory}</root>
                <root>${project.basedir}/../../12-word-count/src/test/java</root>
                <root>${project.basedir}/../../13-replication/src/test/java</root>
                <root>${project.basedir}/../../15-controller/src/test/java</root>
                <root>${project.basedir}/../../16-zookeeper/src/test/java</root>
                <root>${project.basedir}/../../17-raft-election/src/test/java</root>
                <root>${project.basedir}/../../18-raft-log/src/test/java</root>
                <root>${project.basedir}/../../23-tables-and-windows/src/test/java</root>
                <root>${project.basedir}/../../24-stream-engine/src/test/java</root>
                <root>${project.basedir}/../../27-security/src/test/java</root>
                <root>${project.basedir}/../../28-operations/src/test/java</root>
                <root>${project.basedir}/../../29-two-sites/src/test/java</root>
              </compileSourceRoots>
              <includes>
                <include>brokerfromscratch/testkit/**/*.java</include>
              </includes>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-jar-plugin</artifactId>
        <executions>
          <!-- a jar without content: `lab` reads its class path from the manifest, and no plugin must be downloaded for that -->
          <execution>
            <id>class-path</id>
            <goals>
              <goal>jar</goal>
            </goals>
            <configuration>
              <classifier>class-path</classifier>
              <excludes>
                <exclude>**</exclude>
              </excludes>
              <archive>
                <manifest>
                  <addClasspath>true</addClasspath>
                  <classpathLayoutType>repository</classpathLayoutType>
                  <useUniqueVersions>false</useUniqueVersions>
                </manifest>
                <manifestEntries>
                  <Local-Repository>${settings.localRepository}</Local-Repository>
                </manifestEntries>
              </archive>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
