<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>brokerfromscratch</groupId>
    <artifactId>solutions</artifactId>
    <version>27-SNAPSHOT</version>
  </parent>
  <artifactId>solution-29-two-sites</artifactId>
  <name>solutions/29-two-sites</name>
  <description>An application, not a layer: clients that survive the loss of one of two sites</description>

  <properties>
    <checks.kit>stories</checks.kit>
    <checks.helpers.left.out>**/KafkaUplink.java,**/LostSite.java,**/MovingMonitor.java,**/SmallMirror.java,**/SmallSites.java,**/WithMirrorMaker.java</checks.helpers.left.out>
  </properties>

  <dependencies>
    <dependency>
      <groupId>org.apache.kafka</groupId>
      <artifactId>kafka-clients</artifactId>
    </dependency>
  </dependencies>
</project>
