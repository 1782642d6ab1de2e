<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <groupId>com.example</groupId>
  <artifactId>$NAME</artifactId>
  <version>1.0-SNAPSHOT</version>

  <!-- Settings such as orca.baseline reach only the goals (orca:run) from here. For mvn test, use junit-platform.properties. -->
  <properties>
    <orca.version>$VERSION</orca.version>
    <maven.compiler.release>25</maven.compiler.release>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <!-- Where mvn deploy publishes the test, and drones find it: -Drepository=https://... -->
    <repository>file://${project.basedir}/target/repository</repository>
$GRPC     <grpc.version>1.86.0</grpc.version>
$GRPC     <protobuf.version>4.37.1</protobuf.version>
  </properties>

  <!-- Where Orca comes from. If Maven cannot find io.orcastrike, see README.md. -->
  <repositories>
    <repository>
      <id>$ID</id>
      <url>$URL</url>
      <snapshots>
        <updatePolicy>always</updatePolicy>
      </snapshots>
    </repository>
  </repositories>
  <pluginRepositories>
    <pluginRepository>
      <id>$ID</id>
      <url>$URL</url>
      <snapshots>
        <updatePolicy>always</updatePolicy>
      </snapshots>
    </pluginRepository>
  </pluginRepositories>

  <distributionManagement>
    <repository>
      <id>releases</id>
      <url>${repository}</url>
    </repository>
    <snapshotRepository>
      <id>releases</id>
      <url>${repository}</url>
    </snapshotRepository>
  </distributionManagement>

  <dependencies>
    <dependency>
      <groupId>io.orcastrike</groupId>
      <artifactId>orca-api</artifactId>
      <version>${orca.version}</version>
    </dependency>
    <dependency>
      <groupId>io.orcastrike</groupId>
      <artifactId>orca-http</artifactId>
      <version>${orca.version}</version>
    </dependency>
$GRPC     <dependency>
$GRPC       <groupId>io.orcastrike</groupId>
$GRPC       <artifactId>orca-grpc</artifactId>
$GRPC       <version>${orca.version}</version>
$GRPC     </dependency>
$GRPC     <dependency>
$GRPC       <groupId>io.grpc</groupId>
$GRPC       <artifactId>grpc-netty-shaded</artifactId>
$GRPC       <version>${grpc.version}</version>
$GRPC     </dependency>
$GRPC     <dependency>
$GRPC       <groupId>io.grpc</groupId>
$GRPC       <artifactId>grpc-protobuf</artifactId>
$GRPC       <version>${grpc.version}</version>
$GRPC     </dependency>
$GRPC     <dependency>
$GRPC       <groupId>io.grpc</groupId>
$GRPC       <artifactId>grpc-stub</artifactId>
$GRPC       <version>${grpc.version}</version>
$GRPC     </dependency>
$GRPC     <dependency>
$GRPC       <groupId>com.google.protobuf</groupId>
$GRPC       <artifactId>protobuf-java</artifactId>
$GRPC       <version>${protobuf.version}</version>
$GRPC     </dependency>
    <dependency>
      <groupId>io.orcastrike</groupId>
      <artifactId>orca-junit</artifactId>
      <version>${orca.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter</artifactId>
      <version>6.1.3</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.slf4j</groupId>
      <artifactId>slf4j-simple</artifactId>
      <version>2.0.20</version>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <!-- mvn orca:check, orca:run and orca:lead -->
      <plugin>
        <groupId>io.orcastrike</groupId>
        <artifactId>orca-maven-plugin</artifactId>
        <version>${orca.version}</version>
      </plugin>
$GRPC       <!-- Downloads protoc, and generates stubs from src/main/proto. -->
$GRPC       <plugin>
$GRPC         <groupId>io.github.ascopes</groupId>
$GRPC         <artifactId>protobuf-maven-plugin</artifactId>
$GRPC         <version>5.1.14</version>
$GRPC         <configuration>
$GRPC           <protoc>${protobuf.version}</protoc>
$GRPC           <plugins>
$GRPC             <plugin kind="binary-maven">
$GRPC               <groupId>io.grpc</groupId>
$GRPC               <artifactId>protoc-gen-grpc-java</artifactId>
$GRPC               <version>${grpc.version}</version>
$GRPC             </plugin>
$GRPC           </plugins>
$GRPC         </configuration>
$GRPC         <executions>
$GRPC           <execution>
$GRPC             <goals>
$GRPC               <goal>generate</goal>
$GRPC             </goals>
$GRPC           </execution>
$GRPC         </executions>
$GRPC       </plugin>
      <plugin>
        <artifactId>maven-enforcer-plugin</artifactId>
        <version>3.8.0</version>
        <executions>
          <execution>
            <goals>
              <goal>enforce</goal>
            </goals>
            <configuration>
              <rules>
                <requireJavaVersion>
                  <version>[25,)</version>
                  <message>Orca needs a JDK 25 or newer: set JAVA_HOME.</message>
                </requireJavaVersion>
              </rules>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-resources-plugin</artifactId>
        <version>3.5.0</version>
      </plugin>
      <plugin>
        <artifactId>maven-compiler-plugin</artifactId>
        <version>3.16.0</version>
      </plugin>
      <plugin>
        <artifactId>maven-surefire-plugin</artifactId>
        <version>3.7.0</version>
      </plugin>
      <plugin>
        <artifactId>maven-jar-plugin</artifactId>
        <version>3.5.1</version>
        <configuration>
          <archive>
            <!-- Lets an older Orca refuse the jar. -->
            <manifestEntries>
              <Orca-Version>${orca.version}</Orca-Version>
            </manifestEntries>
          </archive>
        </configuration>
      </plugin>
      <plugin>
        <artifactId>maven-install-plugin</artifactId>
        <version>3.2.0</version>
      </plugin>
      <plugin>
        <artifactId>maven-deploy-plugin</artifactId>
        <version>3.2.0</version>
      </plugin>
    </plugins>
  </build>
</project>
