<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.orcastrike</groupId>
    <artifactId>orca-system-tests</artifactId>
    <version>0.1.0-SNAPSHOT</version>
  </parent>

  <artifactId>orca-installation-tests</artifactId>

  <name>Orca System Tests: Installation</name>
  <description>Tests the installation of Orca on machines, in containers and in clusters.</description>

  <properties>
    <!-- They run beside the tests of the command line, and both start whole swarms. -->
    <forks>1</forks>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.orcastrike</groupId>
      <artifactId>orca-distribution</artifactId>
      <version>${project.version}</version>
      <type>pom</type>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.orcastrike</groupId>
      <artifactId>orca-testkit</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.orcastrike</groupId>
      <artifactId>orca-fixtures</artifactId>
      <scope>test</scope>
    </dependency>
    <!-- Kubernetes model classes, to validate our objects; they need only two dependencies. -->
    <dependency>
      <groupId>io.kubernetes</groupId>
      <artifactId>client-java-api</artifactId>
      <!-- Not 28.0.0, whose parent POM cannot be resolved. -->
      <version>27.0.1</version>
      <scope>test</scope>
      <exclusions>
        <exclusion>
          <groupId>*</groupId>
          <artifactId>*</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>io.gsonfire</groupId>
      <artifactId>gson-fire</artifactId>
      <version>1.9.0</version>
      <scope>test</scope>
    </dependency>
    <!-- Helm itself, as a library. -->
    <dependency>
      <groupId>com.marcnuri.helm-java</groupId>
      <artifactId>helm-java</artifactId>
      <version>0.0.21</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>com.fasterxml.jackson.core</groupId>
      <artifactId>jackson-databind</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <artifactId>maven-surefire-plugin</artifactId>
        <configuration>
          <environmentVariables>
            <!-- Many short-lived processes: full JIT compilation would not pay off. -->
            <ORCA_JAVA_OPTS>-XX:TieredStopAtLevel=1 -XX:+UseSerialGC</ORCA_JAVA_OPTS>
          </environmentVariables>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
