<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>brokerfromscratch</groupId>
    <artifactId>broker-from-scratch</artifactId>
    <version>27-SNAPSHOT</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>mini-broker-junit</artifactId>
  <name>mini-broker/junit</name>
  <description>Brokers that fail on request, for the tests of other projects, with any Kafka client</description>

  <properties>
    <!-- all its tests run from the second tier on, with or without the tag `long` -->
    <maven.test.skip>${skip.brokers.tools}</maven.test.skip>
    <groups/>
    <!-- the tests of this module use an old client, whose classes the broker cannot work with -->
    <kafka.version>3.9.1</kafka.version>
    <spring.version>7.1.1</spring.version>
    <!-- for the jar with the sources: those of the interfaces that this jar takes from ../cluster -->
    <shared.sources>${project.basedir}/../cluster/src/main/java</shared.sources>
  </properties>

  <!-- All are provided, so a project that uses this jar gets no other one from us. -->
  <dependencies>
    <dependency>
      <groupId>brokerfromscratch</groupId>
      <artifactId>brokers</artifactId>
      <scope>provided</scope>
      <exclusions>
        <exclusion>
          <groupId>*</groupId>
          <artifactId>*</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <!-- only so that its jar is built first -->
      <groupId>brokerfromscratch</groupId>
      <artifactId>containers</artifactId>
      <scope>provided</scope>
      <exclusions>
        <exclusion>
          <groupId>*</groupId>
          <artifactId>*</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter-api</artifactId>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>org.springframework</groupId>
      <artifactId>spring-test</artifactId>
      <version>${spring.version}</version>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>org.springframework</groupId>
      <artifactId>spring-context</artifactId>
      <version>${spring.version}</version>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <!-- the configuration of Quarkus -->
      <groupId>io.smallrye.config</groupId>
      <artifactId>smallrye-config-core</artifactId>
      <version>4.3.1</version>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>jakarta.annotation</groupId>
      <artifactId>jakarta.annotation-api</artifactId>
      <version>3.0.0</version>
      <scope>provided</scope>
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
      <resource>
        <directory>../..</directory>
        <targetPath>META-INF</targetPath>
        <includes>
          <include>LICENSE</include>
        </includes>
      </resource>
      <resource>
        <directory>../src/main/licenses</directory>
        <targetPath>META-INF</targetPath>
      </resource>
      <!-- the interfaces that a test shares with the brokers; JShell has them, too -->
      <resource>
        <directory>../cluster/target/classes</directory>
        <includes>
          <include>minibroker/testing/*.class</include>
        </includes>
      </resource>
      <!-- jars inside of this jar, which only BrokerLoader can see -->
      <resource>
        <directory>../target</directory>
        <targetPath>META-INF/mini-broker</targetPath>
        <includes>
          <include>mini-broker.jar</include>
        </includes>
      </resource>
      <resource>
        <directory>../cluster/target</directory>
        <targetPath>META-INF/mini-broker</targetPath>
        <includes>
          <include>brokers-${project.version}.jar</include>
        </includes>
      </resource>
      <resource>
        <directory>../cluster-containers/target</directory>
        <targetPath>META-INF/mini-broker</targetPath>
        <includes>
          <include>containers-${project.version}.jar</include>
        </includes>
      </resource>
      <resource>
        <directory>../wire-testkit/target</directory>
        <targetPath>META-INF/mini-broker</targetPath>
        <includes>
          <include>wire-testkit-${project.version}.jar</include>
        </includes>
      </resource>
    </resources>
    <plugins>
      <!-- the tests need our jars, so Failsafe runs them -->
      <plugin>
        <artifactId>maven-surefire-plugin</artifactId>
        <configuration>
          <skip>true</skip>
        </configuration>
      </plugin>
      <plugin>
        <artifactId>maven-failsafe-plugin</artifactId>
      </plugin>
      <plugin>
        <artifactId>maven-jar-plugin</artifactId>
        <configuration>
          <archive>
            <!-- that pom has a parent, which somebody who has only this jar cannot find -->
            <addMavenDescriptor>false</addMavenDescriptor>
            <!-- the jars inside are compressed already, and each start would inflate them again -->
            <compress>false</compress>
          </archive>
        </configuration>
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
          <groupId>org.apache.kafka</groupId>
          <artifactId>kafka-clients</artifactId>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>org.awaitility</groupId>
          <artifactId>awaitility</artifactId>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>org.junit.platform</groupId>
          <artifactId>junit-platform-launcher</artifactId>
          <scope>test</scope>
        </dependency>
      </dependencies>
    </profile>
  </profiles>
</project>
