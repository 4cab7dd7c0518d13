<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>brokerfromscratch</groupId>
    <artifactId>broker-from-scratch</artifactId>
    <version>27-SNAPSHOT</version>
  </parent>
  <artifactId>labs</artifactId>
  <packaging>pom</packaging>
  <name>labs</name>
  <description>Your project: open this folder in your IDE. The finished layers are jars here, which the first call of `lab` installs</description>

  <modules>
    <module>00-event-loop</module>
    <module>01-records</module>
    <module>02-segments</module>
    <module>03-partition-log</module>
    <module>04-wire</module>
    <module>05-produce</module>
    <module>06-fetch</module>
    <module>07-groups</module>
    <module>08-assignment</module>
    <module>09-offsets</module>
    <module>10-clients</module>
    <module>11-compaction</module>
    <module>12-word-count</module>
    <module>13-replication</module>
    <module>14-leader-epochs</module>
    <module>15-controller</module>
    <module>16-zookeeper</module>
    <module>17-raft-election</module>
    <module>18-raft-log</module>
    <module>20-idempotence</module>
    <module>21-transactions</module>
    <module>22-read-committed</module>
    <module>23-tables-and-windows</module>
    <module>41-everyday-streams</module>
    <module>24-stream-engine</module>
    <module>25-exactly-once</module>
    <module>26-kubernetes</module>
    <module>27-security</module>
    <module>28-operations</module>
    <module>29-two-sites</module>
    <module>40-schemas</module>
    <module>30-next-generation-groups</module>
    <module>39-queues</module>
    <module>31-38-own-broker</module>
  </modules>

  <properties>
    <!-- here, the random calls have your classes to compare -->
    <excludedGroups/>
    <maven.compiler.failOnWarning>false</maven.compiler.failOnWarning>
    <maven.test.redirectTestOutputToFile>false</maven.test.redirectTestOutputToFile>
  </properties>

  <dependencies>
    <!-- for your checks: the whole broker, with your classes before its own -->
    <dependency>
      <groupId>brokerfromscratch</groupId>
      <artifactId>mini-broker</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>brokerfromscratch</groupId>
      <artifactId>testkit</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <!-- the small broker's quick tests replace your clock and disk with the ASM in it -->
      <groupId>net.bytebuddy</groupId>
      <artifactId>byte-buddy</artifactId>
      <version>${byte-buddy.version}</version>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <artifactId>maven-surefire-plugin</artifactId>
        <configuration>
          <includes>
            <include>**/*Check.java</include>
            <!-- Maven's usual names, for the small broker's quick tests and for your own -->
            <include>**/Test*.java</include>
            <include>**/*Test.java</include>
            <include>**/*Tests.java</include>
            <include>**/*TestCase.java</include>
          </includes>
          <!-- the broker survives an exception of your code in a request, and only these two loggers show it -->
          <systemPropertyVariables>
            <org.slf4j.simpleLogger.log.minibroker.runtime.SocketConnection>error</org.slf4j.simpleLogger.log.minibroker.runtime.SocketConnection>
            <org.slf4j.simpleLogger.log.minibroker.wire.ClientConnection>error</org.slf4j.simpleLogger.log.minibroker.wire.ClientConnection>
          </systemPropertyVariables>
          <!-- prints "Step 1: ..." in place of the name of a class -->
          <statelessTestsetInfoReporter implementation="org.apache.maven.plugin.surefire.extensions.junit5.JUnit5StatelessTestsetInfoReporter">
            <usePhrasedClassNameInRunning>true</usePhrasedClassNameInRunning>
            <usePhrasedClassNameInTestCaseSummary>true</usePhrasedClassNameInTestCaseSummary>
          </statelessTestsetInfoReporter>
        </configuration>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <!-- An archive of the course (lab author archive) has a repository with all jars and plugins that the labs need. -->
    <profile>
      <id>archive</id>
      <activation>
        <file>
          <exists>${basedir}/../maven-repository</exists>
        </file>
      </activation>
      <repositories>
        <repository>
          <id>course-archive</id>
          <url>file:${project.basedir}/../maven-repository</url>
        </repository>
      </repositories>
      <pluginRepositories>
        <pluginRepository>
          <id>course-archive</id>
          <url>file:${project.basedir}/../maven-repository</url>
        </pluginRepository>
      </pluginRepositories>
    </profile>
    <!-- the same for each lab, whose basedir is one level deeper -->
    <profile>
      <id>archive-in-a-lab</id>
      <activation>
        <file>
          <exists>${basedir}/../../maven-repository</exists>
        </file>
      </activation>
      <repositories>
        <repository>
          <id>course-archive</id>
          <url>file:${project.basedir}/../../maven-repository</url>
        </repository>
      </repositories>
      <pluginRepositories>
        <pluginRepository>
          <id>course-archive</id>
          <url>file:${project.basedir}/../../maven-repository</url>
        </pluginRepository>
      </pluginRepositories>
    </profile>
    <!-- JShell through Maven; book/jshell.adoc has the commands -->
    <profile>
      <id>jshell</id>
      <build>
        <plugins>
          <plugin>
            <groupId>com.github.johnpoth</groupId>
            <artifactId>jshell-maven-plugin</artifactId>
            <version>1.4</version>
            <configuration>
              <testClasspath>true</testClasspath>
              <options>
                <option>--startup</option>
                <option>DEFAULT</option>
                <option>--startup</option>
                <option>${maven.multiModuleProjectDirectory}/labs/tools/lab-testkit/src/main/jshell/verbs.jsh</option>
                <option>-R--enable-native-access=ALL-UNNAMED</option>
                <option>-R--sun-misc-unsafe-memory-access=allow</option>
              </options>
            </configuration>
            <executions>
              <execution>
                <!-- bound to a phase, it opens in this module only, with this module's class path -->
                <phase>process-classes</phase>
                <goals>
                  <goal>run</goal>
                </goals>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
