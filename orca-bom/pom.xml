<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.orcastrike</groupId>
    <artifactId>orca-parent</artifactId>
    <version>0.1.0-SNAPSHOT</version>
  </parent>

  <artifactId>orca-bom</artifactId>
  <packaging>pom</packaging>

  <name>Orca BOM</name>
  <description>The versions of Orca's libraries, to import: these and no others</description>

  <dependencyManagement>
    <dependencies>
      <dependency>
        <groupId>io.orcastrike</groupId>
        <artifactId>orca-api</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.orcastrike</groupId>
        <artifactId>orca-cli</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.orcastrike</groupId>
        <artifactId>orca-sample-shop</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.orcastrike</groupId>
        <artifactId>orca-core</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.orcastrike</groupId>
        <artifactId>orca-es-sink</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.orcastrike</groupId>
        <artifactId>orca-report</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.orcastrike</groupId>
        <artifactId>orca-http</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.orcastrike</groupId>
        <artifactId>orca-maven-loader</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.orcastrike</groupId>
        <artifactId>orca-micrometer</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.orcastrike</groupId>
        <artifactId>orca-import</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.orcastrike</groupId>
        <artifactId>orca-redis-transport</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.orcastrike</groupId>
        <artifactId>orca-junit</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.orcastrike</groupId>
        <artifactId>orca-testkit</artifactId>
        <version>${project.version}</version>
      </dependency>
    </dependencies>
  </dependencyManagement>

  <profiles>
    <!-- Published without the parent, so its other versions do not leak to users. -->
    <profile>
      <id>publish</id>
      <activation>
        <property>
          <name>publish</name>
        </property>
      </activation>
      <properties>
        <cyclonedx.skip>true</cyclonedx.skip>
      </properties>
      <build>
        <plugins>
          <plugin>
            <groupId>org.codehaus.mojo</groupId>
            <artifactId>flatten-maven-plugin</artifactId>
            <configuration>
              <flattenMode>bom</flattenMode>
            </configuration>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
