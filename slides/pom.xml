<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>brokerfromscratch</groupId>
    <artifactId>broker-from-scratch</artifactId>
    <version>27-SNAPSHOT</version>
    <relativePath>../pom.xml</relativePath>
  </parent>
  <artifactId>slides</artifactId>
  <packaging>pom</packaging>
  <name>slides</name>
  <description>The decks, put together from tagged pieces of the book by the book's own program</description>

  <properties>
    <!-- Only `lab slides` (with -Dlab.jars) makes the decks here. For the tests, the book's site does, because it includes them. -->
    <decks.skip>true</decks.skip>
  </properties>

  <dependencies>
    <dependency>
      <groupId>brokerfromscratch</groupId>
      <artifactId>book</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <!-- for the recordings; the parent would only use it for tests -->
      <groupId>org.slf4j</groupId>
      <artifactId>slf4j-simple</artifactId>
      <scope>runtime</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>exec-maven-plugin</artifactId>
        <executions>
          <execution>
            <id>decks</id>
            <phase>process-classes</phase>
            <goals>
              <goal>exec</goal>
            </goals>
            <configuration>
              <skip>${decks.skip}</skip>
              <executable>${java.home}/bin/java</executable>
              <arguments>
                <argument>@../.mvn/jvm.config</argument>
                <!-- JRuby uses it, and Java would warn -->
                <argument>-Dsun.misc.unsafe.memory.access=allow</argument>
                <argument>-Djava.awt.headless=true</argument>
                <argument>-classpath</argument>
                <classpath/>
                <argument>brokerfromscratch.book.Decks</argument>
                <argument>${project.basedir}/..</argument>
                <argument>${project.build.directory}</argument>
              </arguments>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <id>lab-jars</id>
      <activation>
        <property>
          <name>lab.jars</name>
        </property>
      </activation>
      <properties>
        <decks.skip>false</decks.skip>
      </properties>
    </profile>
  </profiles>
</project>
