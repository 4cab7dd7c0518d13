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
  <artifactId>testkit</artifactId>
  <name>labs/tools/lab-testkit</name>
  <description>All that the checks of a lab can use, and what `lab jshell`, `lab compare` and `lab diagnose` run with a learner's classes</description>

  <properties>
    <!-- all its tests run from the second tier on, with or without the tag `long` -->
    <maven.test.skip>${skip.lab}</maven.test.skip>
    <groups/>
    <!-- These tests mostly wait, and all remaining modules wait for them. -->
    <forkCount>3</forkCount>
    <!-- for the jar with the sources -->
    <fixtures.folder>${project.basedir}/../..</fixtures.folder>
  </properties>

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
      <artifactId>cluster-testkit</artifactId>
    </dependency>
    <dependency>
      <groupId>brokerfromscratch</groupId>
      <artifactId>own-broker-judge</artifactId>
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
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter</artifactId>
      <scope>compile</scope>
    </dependency>
    <dependency>
      <!-- for `calls`, and for the small broker's quick tests under `lab check` -->
      <groupId>net.bytebuddy</groupId>
      <artifactId>byte-buddy</artifactId>
    </dependency>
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
    <dependency>
      <groupId>brokerfromscratch</groupId>
      <artifactId>stream-testkit</artifactId>
    </dependency>
    <!-- for the other labs about stream processing -->
    <dependency>
      <groupId>brokerfromscratch</groupId>
      <artifactId>solution-23-tables-and-windows</artifactId>
    </dependency>
    <dependency>
      <groupId>brokerfromscratch</groupId>
      <artifactId>solution-41-everyday-streams</artifactId>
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
    <!-- for lab 40: the registry without its web server, and Avro -->
    <dependency>
      <groupId>brokerfromscratch</groupId>
      <artifactId>solution-40-schemas</artifactId>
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
                <root>${project.basedir}/../../07-groups/src/test/java</root>
                <root>${project.basedir}/../../12-word-count/src/test/java</root>
                <root>${project.basedir}/../../13-replication/src/test/java</root>
                <root>${project.basedir}/../../15-controller/src/test/java</root>
                <root>${project.basedir}/../../16-zookeeper/src/test/java</root>
                <root>${project.basedir}/../../17-raft-election/src/test/java</root>
                <root>${project.basedir}/../../18-raft-log/src/test/java</root>
                <root>${project.basedir}/../../23-tables-and-windows/src/test/java</root>
                <root>${project.basedir}/../../41-everyday-streams/src/test/java</root>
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
      <!-- the class path of the checks, for `lab`; inside the repository, so that a built folder can be moved -->
      <plugin>
        <artifactId>maven-dependency-plugin</artifactId>
        <configuration>
          <includeScope>runtime</includeScope>
        </configuration>
        <executions>
          <execution>
            <id>libraries</id>
            <phase>package</phase>
            <goals>
              <goal>copy-dependencies</goal>
            </goals>
            <configuration>
              <excludeGroupIds>brokerfromscratch</excludeGroupIds>
              <outputDirectory>${project.build.directory}/libs</outputDirectory>
            </configuration>
          </execution>
          <execution>
            <id>class-path</id>
            <phase>package</phase>
            <goals>
              <goal>build-classpath</goal>
            </goals>
            <configuration>
              <outputFile>${project.build.directory}/class-path.txt</outputFile>
              <prefix>libs</prefix>
              <fileSeparator>/</fileSeparator>
              <pathSeparator>:</pathSeparator>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <!-- The Javadoc, in target/reports/apidocs. This module has the class path for it. The first step collects the kits' sources,
           which are spread over modules and labs, and lists the files of the promised classes. -->
      <plugin>
        <artifactId>maven-antrun-plugin</artifactId>
        <version>3.2.0</version>
        <executions>
          <execution>
            <id>promised</id>
            <phase>${javadoc.phase}</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <exportAntProperties>true</exportAntProperties>
              <target>
                <delete dir="${project.build.directory}/promised"/>
                <delete dir="${project.build.directory}/reports/apidocs"/>
                <copy todir="${project.build.directory}/promised">
                  <fileset dir="${project.basedir}/../../..">
                    <include name="mini-broker/src/main/java/minibroker/EmbeddedBroker.java"/>
                    <include name="mini-broker/src/main/java/minibroker/BrokerConfig.java"/>
                    <include name="mini-broker/*/src/main/java/minibroker/testing/*"/>
                    <include name="labs/tools/*/src/main/java/minibroker/simulator/*"/>
                    <include name="mini-broker/*/src/main/java/brokerfromscratch/testkit/"/>
                    <include name="labs/tools/*/src/main/java/brokerfromscratch/testkit/"/>
                    <include name="labs/*/src/test/java/brokerfromscratch/testkit/"/>
                    <!-- only Spring and Quarkus call these, and their libraries are not on this class path -->
                    <exclude name="**/testing/Spring*"/>
                    <exclude name="**/testing/Quarkus*"/>
                    <exclude name="**/testing/ProductionProperties.java"/>
                  </fileset>
                  <regexpmapper from=".*/java/(.*)" to="\1" handledirsep="true"/>
                </copy>
                <loadfile srcFile="${project.basedir}/../lab-proofs/promised-signatures.txt" property="promised.files">
                  <filterchain>
                    <tokenfilter delimoutput=",">
                      <!-- "a.b.C is a public class" becomes "a/b/C.java,a/b/package-info.java" -->
                      <containsregex pattern="^([\w.]+) is a public .*" replace="\1"/>
                      <replacestring from="." to="/"/>
                      <replaceregex pattern="(.*)/(.*)" replace="\1/\2.java,\1/package-info.java"/>
                    </tokenfilter>
                    <replaceregex pattern=",$" replace=""/>
                  </filterchain>
                </loadfile>
              </target>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-javadoc-plugin</artifactId>
        <version>3.12.0</version>
        <executions>
          <execution>
            <phase>${javadoc.phase}</phase>
            <goals>
              <goal>javadoc-no-fork</goal>
            </goals>
          </execution>
        </executions>
        <configuration>
          <sourcepath>${project.build.directory}/promised</sourcepath>
          <sourceFileIncludes>${promised.files}</sourceFileIncludes>
          <groups>
            <group>
              <title>A broker in your tests and programs</title>
              <packages>minibroker.testing:minibroker</packages>
            </group>
            <group>
              <title>JShell</title>
              <packages>brokerfromscratch.testkit.shell</packages>
            </group>
            <group>
              <title>The kit for authors</title>
              <packages>brokerfromscratch.testkit*:minibroker.simulator</packages>
            </group>
          </groups>
          <doctitle>Broker from Scratch ${project.version}</doctitle>
          <windowtitle>Broker from Scratch</windowtitle>
          <bottom><![CDATA[<a href="{@docRoot}/../manuals.html">The manuals of Broker from Scratch</a>]]></bottom>
          <doclint>none</doclint>
          <!-- as for the compiler: only with tests, and on the JDKs that we test -->
          <failOnWarnings>${maven.compiler.failOnWarning}</failOnWarnings>
          <detectOfflineLinks>false</detectOfflineLinks>
          <use>false</use>
          <notimestamp>true</notimestamp>
          <quiet>true</quiet>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
