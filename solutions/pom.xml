<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>brokerfromscratch</groupId>
    <artifactId>broker-from-scratch</artifactId>
    <version>27-SNAPSHOT</version>
  </parent>
  <artifactId>solutions</artifactId>
  <packaging>pom</packaging>
  <name>solutions</name>
  <description>The parent of all layers: each one runs the step checks of its lab, together with its own tests</description>

  <properties>
    <labs>${project.basedir}/../../labs</labs>
    <!-- A layer may set these three. The module that its checks are written with: assertions, stories or stream-testkit -->
    <checks.kit>assertions</checks.kit>
    <!-- files beside the checks that need a broker or a higher layer, as patterns with commas between them -->
    <checks.helpers.left.out>none</checks.helpers.left.out>
    <!-- an earlier lab whose fixtures the checks use; leave out its own checks above -->
    <checks.fixtures.of>none</checks.fixtures.of>
  </properties>

  <profiles>
    <!-- not for `lab`, which builds without tests -->
    <profile>
      <id>step-checks</id>
      <activation>
        <property>
          <name>!lab.jars</name>
        </property>
      </activation>
      <dependencies>
        <dependency>
          <groupId>brokerfromscratch</groupId>
          <artifactId>${checks.kit}</artifactId>
          <scope>test</scope>
        </dependency>
      </dependencies>
      <build>
        <plugins>
          <plugin>
            <artifactId>maven-compiler-plugin</artifactId>
            <executions>
              <execution>
                <id>default-testCompile</id>
                <configuration>
                  <compileSourceRoots>
                    <root>${project.build.testSourceDirectory}</root>
                    <root>${labs}/${project.file.parentFile.name}/src/test/java</root>
                    <root>${labs}/${checks.fixtures.of}/src/test/java</root>
                  </compileSourceRoots>
                  <testExcludes>${checks.of.higher.layers},**/ItBreaks.java,**/Puzzle.java,${checks.helpers.left.out}</testExcludes>
                </configuration>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <artifactId>maven-surefire-plugin</artifactId>
            <configuration>
              <includes>
                <include>**/*Test.java</include>
                <include>**/*Check.java</include>
              </includes>
              <systemPropertyVariables>
                <seeds.few>${seeds.few}</seeds.few>
              </systemPropertyVariables>
            </configuration>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
