<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.orcastrike</groupId>
    <artifactId>orca-parent</artifactId>
    <version>0.1.0-SNAPSHOT</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>

  <artifactId>orca-cli</artifactId>

  <name>Orca CLI</name>
  <description>The command line, and the only main()</description>

  <properties>
    <module.name>io.orcastrike.cli</module.name>
    <!-- A program, with no API to keep compatible. -->
    <japicmp.skip>true</japicmp.skip>
    <!-- Swarm tests mostly wait, but more forks would starve each other at startup. -->
    <forks>3</forks>
    <!-- The licences and notices of everything in target/lib. -->
    <licenses>${project.build.directory}/licenses</licenses>
  </properties>

  <dependencies>
    <!-- Its classes are too old for the JVM's archive. Listed first, so loading them opens no other jar. -->
    <dependency>
      <groupId>info.picocli</groupId>
      <artifactId>picocli</artifactId>
    </dependency>
    <dependency>
      <groupId>io.orcastrike</groupId>
      <artifactId>orca-core</artifactId>
    </dependency>
    <dependency>
      <groupId>io.orcastrike</groupId>
      <artifactId>orca-import</artifactId>
    </dependency>
    <dependency>
      <groupId>io.orcastrike</groupId>
      <artifactId>orca-redis-transport</artifactId>
    </dependency>
    <dependency>
      <groupId>io.orcastrike</groupId>
      <artifactId>orca-es-sink</artifactId>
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
      <artifactId>orca-http</artifactId>
    </dependency>
    <dependency>
      <groupId>io.orcastrike</groupId>
      <artifactId>orca-http2</artifactId>
      <scope>runtime</scope>
    </dependency>
    <dependency>
      <groupId>io.orcastrike</groupId>
      <artifactId>orca-websocket</artifactId>
    </dependency>
    <!-- For tests in a single file, which bring only gRPC itself. -->
    <dependency>
      <groupId>io.orcastrike</groupId>
      <artifactId>orca-grpc</artifactId>
    </dependency>
    <dependency>
      <groupId>io.orcastrike</groupId>
      <artifactId>orca-probes</artifactId>
    </dependency>
    <dependency>
      <groupId>io.orcastrike</groupId>
      <artifactId>orca-micrometer</artifactId>
    </dependency>
    <dependency>
      <groupId>io.orcastrike</groupId>
      <artifactId>orca-otlp</artifactId>
    </dependency>
    <dependency>
      <groupId>io.orcastrike</groupId>
      <artifactId>orca-native-tls</artifactId>
    </dependency>
    <dependency>
      <groupId>io.micrometer</groupId>
      <artifactId>micrometer-registry-prometheus</artifactId>
      <exclusions>
        <!-- 2 MB for protobuf; the endpoint serves only text. -->
        <exclusion>
          <groupId>io.prometheus</groupId>
          <artifactId>prometheus-metrics-exposition-formats</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>io.prometheus</groupId>
      <artifactId>prometheus-metrics-exposition-textformats</artifactId>
      <scope>runtime</scope>
    </dependency>
    <dependency>
      <groupId>io.orcastrike</groupId>
      <artifactId>orca-sample-shop</artifactId>
    </dependency>
    <dependency>
      <groupId>com.fasterxml.jackson.dataformat</groupId>
      <artifactId>jackson-dataformat-yaml</artifactId>
    </dependency>
    <dependency>
      <groupId>org.jline</groupId>
      <artifactId>jline-terminal</artifactId>
    </dependency>
    <dependency>
      <groupId>org.jline</groupId>
      <artifactId>jline-terminal-jni</artifactId>
      <scope>runtime</scope>
    </dependency>
    <dependency>
      <groupId>ch.qos.logback</groupId>
      <artifactId>logback-classic</artifactId>
    </dependency>
    <dependency>
      <groupId>io.orcastrike</groupId>
      <artifactId>orca-junit</artifactId>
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
    <dependency>
      <groupId>io.orcastrike</groupId>
      <artifactId>orca-bom</artifactId>
      <version>${project.version}</version>
      <type>pom</type>
      <scope>test</scope>
    </dependency>
    <!-- Only so that it is copied to lib/repository. -->
    <dependency>
      <groupId>io.orcastrike</groupId>
      <artifactId>orca-maven-plugin</artifactId>
      <version>${project.version}</version>
      <scope>test</scope>
    </dependency>
    <!-- Likewise, and for ArchitectureTest. -->
    <dependency>
      <groupId>io.orcastrike</groupId>
      <artifactId>orca-spring-boot-starter</artifactId>
      <scope>test</scope>
      <exclusions>
        <exclusion>
          <groupId>org.springframework.boot</groupId>
          <artifactId>*</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>com.tngtech.archunit</groupId>
      <artifactId>archunit</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <!-- Start the slowest tests, the swarms, first. -->
      <plugin>
        <artifactId>maven-surefire-plugin</artifactId>
        <configuration>
          <runOrder>reversealphabetical</runOrder>
        </configuration>
      </plugin>
      <!-- target/lib is the class path of the launcher: this jar and all it needs. -->
      <plugin>
        <artifactId>maven-jar-plugin</artifactId>
        <configuration>
          <outputDirectory>${project.build.directory}/lib</outputDirectory>
          <archive>
            <manifest>
              <mainClass>io.orcastrike.cli.Main</mainClass>
              <addClasspath>true</addClasspath>
            </manifest>
            <manifestEntries>
              <!-- For system calls. -->
              <Enable-Native-Access>ALL-UNNAMED</Enable-Native-Access>
            </manifestEntries>
          </archive>
        </configuration>
      </plugin>
      <plugin>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <!-- Other versions than Orca's, for JacksonAnnotationsTest. -->
          <execution>
            <id>other-jacksons</id>
            <phase>process-test-resources</phase>
            <goals>
              <goal>copy</goal>
            </goals>
            <configuration>
              <stripVersion>true</stripVersion>
              <artifactItems>
                <artifactItem>
                  <groupId>com.fasterxml.jackson.core</groupId>
                  <artifactId>jackson-annotations</artifactId>
                  <version>2.17.2</version>
                  <outputDirectory>${project.build.directory}/jackson2</outputDirectory>
                </artifactItem>
                <artifactItem>
                  <groupId>com.fasterxml.jackson.core</groupId>
                  <artifactId>jackson-core</artifactId>
                  <version>2.17.2</version>
                  <outputDirectory>${project.build.directory}/jackson2</outputDirectory>
                </artifactItem>
                <artifactItem>
                  <groupId>com.fasterxml.jackson.core</groupId>
                  <artifactId>jackson-databind</artifactId>
                  <version>2.17.2</version>
                  <outputDirectory>${project.build.directory}/jackson2</outputDirectory>
                </artifactItem>
                <artifactItem>
                  <groupId>com.fasterxml.jackson.core</groupId>
                  <artifactId>jackson-annotations</artifactId>
                  <version>2.21</version>
                  <outputDirectory>${project.build.directory}/jackson3</outputDirectory>
                </artifactItem>
                <artifactItem>
                  <groupId>tools.jackson.core</groupId>
                  <artifactId>jackson-core</artifactId>
                  <version>3.1.7</version>
                  <outputDirectory>${project.build.directory}/jackson3</outputDirectory>
                </artifactItem>
                <artifactItem>
                  <groupId>tools.jackson.core</groupId>
                  <artifactId>jackson-databind</artifactId>
                  <version>3.1.7</version>
                  <outputDirectory>${project.build.directory}/jackson3</outputDirectory>
                </artifactItem>
              </artifactItems>
            </configuration>
          </execution>
          <execution>
            <id>list-lib</id>
            <phase>prepare-package</phase>
            <goals>
              <goal>tree</goal>
            </goals>
            <configuration>
              <outputType>graphml</outputType>
              <outputFile>${project.build.directory}/libraries.graphml</outputFile>
            </configuration>
          </execution>
          <execution>
            <id>fill-lib</id>
            <phase>package</phase>
            <goals>
              <goal>copy-dependencies</goal>
            </goals>
            <configuration>
              <includeScope>runtime</includeScope>
              <outputDirectory>${project.build.directory}/lib</outputDirectory>
            </configuration>
          </execution>
          <execution>
            <id>unpack-licenses</id>
            <phase>package</phase>
            <goals>
              <goal>unpack-dependencies</goal>
            </goals>
            <configuration>
              <includeScope>runtime</includeScope>
              <includes>**/*LICENSE*,**/*NOTICE*,**/licenses/**</includes>
              <excludes>**/*.class</excludes>
              <useSubDirectoryPerArtifact>true</useSubDirectoryPerArtifact>
              <stripType>true</stripType>
              <overWriteReleases>true</overWriteReleases>
              <overWriteSnapshots>true</overWriteSnapshots>
              <outputDirectory>${licenses}</outputDirectory>
              <silent>true</silent>
            </configuration>
          </execution>
          <!-- Orca's artifacts as a repository: orca new copies them into a project. -->
          <execution>
            <id>fill-repository</id>
            <phase>package</phase>
            <goals>
              <goal>copy-dependencies</goal>
            </goals>
            <configuration>
              <includeGroupIds>io.orcastrike</includeGroupIds>
              <excludeClassifiers>tests</excludeClassifiers>
              <copyPom>true</copyPom>
              <addParentPoms>true</addParentPoms>
              <useRepositoryLayout>true</useRepositoryLayout>
              <outputDirectory>${project.build.directory}/lib/repository</outputDirectory>
            </configuration>
          </execution>
          <execution>
            <id>add-sources</id>
            <phase>package</phase>
            <goals>
              <goal>copy-dependencies</goal>
            </goals>
            <configuration>
              <includeGroupIds>io.orcastrike</includeGroupIds>
              <includeTypes>jar</includeTypes>
              <excludeClassifiers>tests</excludeClassifiers>
              <classifier>sources</classifier>
              <failOnMissingClassifierArtifact>true</failOnMissingClassifierArtifact>
              <useRepositoryLayout>true</useRepositoryLayout>
              <outputDirectory>${project.build.directory}/lib/repository</outputDirectory>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <!-- Lists each library with the licence that its POM names. -->
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>license-maven-plugin</artifactId>
        <version>2.7.1</version>
        <executions>
          <execution>
            <id>list-licenses</id>
            <phase>package</phase>
            <goals>
              <goal>add-third-party</goal>
            </goals>
            <configuration>
              <includedScopes>compile,runtime</includedScopes>
              <excludedGroups>^io\.orcastrike</excludedGroups>
              <licenseMerges>
                <licenseMerge>Apache-2.0|Apache 2|Apache 2.0|Apache License, Version 2.0|The Apache License, Version 2.0|The Apache Software License, Version 2.0|The Apache Software License, version 2.0</licenseMerge>
                <licenseMerge>BSD-3-Clause|The BSD License</licenseMerge>
                <licenseMerge>EPL-2.0|Eclipse Public License 2.0</licenseMerge>
                <licenseMerge>MIT|MIT License|The MIT License</licenseMerge>
              </licenseMerges>
              <fileTemplate>${project.basedir}/src/build/third-party.ftl</fileTemplate>
              <outputDirectory>${licenses}</outputDirectory>
              <force>true</force>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <!-- Writes target/pom.xml, the POM that is published and that new projects carry. -->
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>flatten-maven-plugin</artifactId>
        <executions>
          <execution>
            <id>flatten</id>
            <phase>prepare-package</phase>
            <goals>
              <goal>flatten</goal>
            </goals>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-antrun-plugin</artifactId>
        <executions>
          <execution>
            <id>empty-lib</id>
            <phase>prepare-package</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <target>
                <delete dir="${project.build.directory}/lib"/>
                <delete dir="${licenses}"/>
              </target>
            </configuration>
          </execution>
          <!-- Lists exactly the jars of target/lib in the POM. -->
          <execution>
            <id>pin-libraries</id>
            <phase>package</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <target>
                <move file="${project.build.directory}/pom.xml" tofile="${project.build.directory}/unpinned.xml"/>
                <xslt in="${project.build.directory}/unpinned.xml" out="${project.build.directory}/pom.xml"
                      style="${project.basedir}/src/build/pin-libraries.xsl"/>
                <property name="own"
                          value="${project.build.directory}/lib/repository/io/orcastrike/orca-cli/${project.version}/${project.build.finalName}"/>
                <copy file="${project.build.directory}/lib/${project.build.finalName}.jar" tofile="${own}.jar"/>
                <copy file="${project.build.directory}/pom.xml" tofile="${own}.pom"/>
              </target>
            </configuration>
          </execution>
          <execution>
            <id>stamp-lib</id>
            <phase>package</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <target>
                <copy file="${project.basedir}/src/build/Training.java"
                      todir="${project.build.directory}/lib"/>
                <copy todir="${licenses}">
                  <fileset dir="${project.basedir}/../licenses"/>
                </copy>
                <!-- The folders of jars that have no such text. -->
                <delete includeemptydirs="true">
                  <fileset dir="${licenses}">
                    <type type="dir"/>
                  </fileset>
                </delete>
                <!-- The launcher builds again when a source is newer than the start of this build. -->
                <touch file="${project.build.directory}/lib/.built"
                       datetime="${maven.build.timestamp}" pattern="yyyy-MM-dd'T'HH:mm:ssX"/>
              </target>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
  <profiles>
    <!-- No class in two jars. It is checked here, where the libraries of all modules meet. -->
    <profile>
      <id>checks</id>
      <build>
        <plugins>
          <plugin>
            <artifactId>maven-enforcer-plugin</artifactId>
            <dependencies>
              <dependency>
                <groupId>org.codehaus.mojo</groupId>
                <artifactId>extra-enforcer-rules</artifactId>
                <version>1.12.1</version>
              </dependency>
            </dependencies>
            <configuration>
              <rules>
                <banDuplicateClasses>
                  <findAllDuplicates>true</findAllDuplicates>
                </banDuplicateClasses>
              </rules>
            </configuration>
          </plugin>
        </plugins>
      </build>
    </profile>

    <!-- The zip: an installation for any system with a JDK. -->
    <profile>
      <id>publish</id>
      <activation>
        <property>
          <name>publish</name>
        </property>
      </activation>
      <build>
        <plugins>
          <plugin>
            <artifactId>maven-javadoc-plugin</artifactId>
            <configuration>
              <!-- The program runs on the class path, and only its entry point is of use to others. -->
              <legacyMode>true</legacyMode>
              <sourceFileIncludes>io/orcastrike/cli/Main.java</sourceFileIncludes>
            </configuration>
          </plugin>
          <plugin>
            <artifactId>maven-antrun-plugin</artifactId>
            <executions>
              <execution>
                <id>zip</id>
                <phase>package</phase>
                <goals>
                  <goal>run</goal>
                </goals>
                <configuration>
                  <target>
                    <property name="zip" value="${project.build.directory}/${project.build.finalName}.zip"/>
                    <delete file="${zip}"/>
                    <zip destfile="${zip}" modificationtime="${project.build.outputTimestamp}">
                      <zipfileset dir="${project.basedir}/.." includes="orca*" prefix="orca-${project.version}" filemode="755">
                        <type type="file"/>
                      </zipfileset>
                      <zipfileset dir="${project.basedir}/.." includes="LICENSE" prefix="orca-${project.version}"/>
                      <zipfileset dir="${project.build.directory}" includes="lib/**/*.jar,lib/**/*.pom,lib/*.java,licenses/**"
                                  prefix="orca-${project.version}"/>
                    </zip>
                    <attachartifact file="${zip}" type="zip"/>
                  </target>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>

    <!-- Test fixtures, which do not exist when the launcher builds without tests. -->
    <profile>
      <id>fixtures</id>
      <activation>
        <property>
          <name>!maven.test.skip</name>
        </property>
      </activation>
      <dependencies>
        <!-- For the documentation's examples. -->
        <dependency>
          <groupId>com.zaxxer</groupId>
          <artifactId>HikariCP</artifactId>
          <version>${hikari.version}</version>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>io.grpc</groupId>
          <artifactId>grpc-services</artifactId>
          <scope>test</scope>
          <!-- They would change the versions in lib/. -->
          <exclusions>
            <exclusion>
              <groupId>com.google.code.findbugs</groupId>
              <artifactId>*</artifactId>
            </exclusion>
            <exclusion>
              <groupId>com.google.code.gson</groupId>
              <artifactId>*</artifactId>
            </exclusion>
            <exclusion>
              <groupId>com.google.errorprone</groupId>
              <artifactId>*</artifactId>
            </exclusion>
          </exclusions>
        </dependency>
        <dependency>
          <groupId>io.orcastrike</groupId>
          <artifactId>orca-core</artifactId>
          <version>${project.version}</version>
          <type>test-jar</type>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>io.orcastrike</groupId>
          <artifactId>orca-report</artifactId>
          <version>${project.version}</version>
          <type>test-jar</type>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>io.orcastrike</groupId>
          <artifactId>orca-redis-transport</artifactId>
          <type>test-jar</type>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>io.orcastrike</groupId>
          <artifactId>orca-es-sink</artifactId>
          <type>test-jar</type>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>io.orcastrike</groupId>
          <artifactId>orca-maven-loader</artifactId>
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
          <exclusions>
            <!-- It would override the resolver's newer version on the launcher's class path. -->
            <exclusion>
              <groupId>commons-codec</groupId>
              <artifactId>commons-codec</artifactId>
            </exclusion>
          </exclusions>
        </dependency>
      </dependencies>
    </profile>
  </profiles>
</project>
