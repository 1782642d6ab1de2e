<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.orcastrike</groupId>
    <artifactId>orca-samples</artifactId>
    <version>0.1.0-SNAPSHOT</version>
  </parent>

  <artifactId>orca-sample-embedded-leader</artifactId>

  <name>Orca Sample: Embedded Leader</name>
  <description>A Spring Boot application that leads runs</description>

  <properties>
    <module.name>io.orcastrike.sample.embedded</module.name>
    <spring-boot.version>4.1.2</spring-boot.version>
  </properties>

  <dependencyManagement>
    <dependencies>
      <!-- Before Spring's BOM, to override its versions. -->
      <dependency>
        <groupId>com.fasterxml.jackson</groupId>
        <artifactId>jackson-bom</artifactId>
        <version>${jackson.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <dependency>
        <groupId>io.netty</groupId>
        <artifactId>netty-bom</artifactId>
        <version>${netty.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <dependency>
        <groupId>org.junit</groupId>
        <artifactId>junit-bom</artifactId>
        <version>${junit.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <dependency>
        <groupId>org.springframework.boot</groupId>
        <artifactId>spring-boot-dependencies</artifactId>
        <version>${spring-boot.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
    </dependencies>
  </dependencyManagement>

  <dependencies>
    <!-- Compile-only elsewhere; Spring reads these annotations at run time. -->
    <dependency>
      <groupId>org.jspecify</groupId>
      <artifactId>jspecify</artifactId>
      <scope>compile</scope>
      <optional>false</optional>
    </dependency>
    <dependency>
      <groupId>io.orcastrike</groupId>
      <artifactId>orca-core</artifactId>
    </dependency>
    <dependency>
      <groupId>io.orcastrike</groupId>
      <artifactId>orca-report</artifactId>
    </dependency>
    <dependency>
      <groupId>io.orcastrike</groupId>
      <artifactId>orca-maven-loader</artifactId>
    </dependency>
    <dependency>
      <groupId>io.orcastrike</groupId>
      <artifactId>orca-redis-transport</artifactId>
    </dependency>
    <dependency>
      <groupId>io.orcastrike</groupId>
      <artifactId>orca-sample-echo</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>org.springframework.boot</groupId>
      <artifactId>spring-boot-starter-web</artifactId>
    </dependency>
  </dependencies>

  <profiles>
    <!-- Test fixtures, which do not exist when the launcher builds without tests. -->
    <profile>
      <id>fixtures</id>
      <activation>
        <property>
          <name>!maven.test.skip</name>
        </property>
      </activation>
      <dependencies>
        <dependency>
          <groupId>io.orcastrike</groupId>
          <artifactId>orca-redis-transport</artifactId>
          <type>test-jar</type>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>com.github.codemonstur</groupId>
          <artifactId>embedded-redis</artifactId>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>org.testcontainers</groupId>
          <artifactId>testcontainers</artifactId>
          <scope>test</scope>
        </dependency>
      </dependencies>
    </profile>
  </profiles>
</project>
