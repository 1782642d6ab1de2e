<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.orcastrike</groupId>
    <artifactId>orca-parent</artifactId>
    <version>0.1.0-SNAPSHOT</version>
  </parent>

  <artifactId>orca-maven-loader</artifactId>

  <name>Orca Maven Loader</name>
  <description>Loads Orca load tests from Maven repositories by their coordinates.</description>

  <properties>
    <module.name>io.orcastrike.maven</module.name>
    <!-- Turkish case rules differ. -->
    <tests.place>-Duser.language=tr -Duser.country=TR -Duser.timezone=Asia/Kathmandu</tests.place>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.orcastrike</groupId>
      <artifactId>orca-core</artifactId>
    </dependency>
    <!--
      Relocated into the jar. Optional, so that other modules do not inherit the originals. What is excluded
      is not needed at run time, or duplicates commons-logging, which Spring and many libraries bring.
    -->
    <dependency>
      <groupId>org.apache.maven</groupId>
      <artifactId>maven-resolver-provider</artifactId>
      <optional>true</optional>
      <exclusions>
        <exclusion>
          <groupId>com.google.errorprone</groupId>
          <artifactId>error_prone_annotations</artifactId>
        </exclusion>
        <exclusion>
          <groupId>javax.inject</groupId>
          <artifactId>javax.inject</artifactId>
        </exclusion>
        <exclusion>
          <groupId>org.eclipse.sisu</groupId>
          <artifactId>*</artifactId>
        </exclusion>
        <exclusion>
          <groupId>org.ow2.asm</groupId>
          <artifactId>asm</artifactId>
        </exclusion>
        <exclusion>
          <groupId>org.slf4j</groupId>
          <artifactId>jcl-over-slf4j</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>org.apache.maven</groupId>
      <artifactId>maven-settings-builder</artifactId>
      <optional>true</optional>
      <exclusions>
        <exclusion>
          <groupId>javax.inject</groupId>
          <artifactId>javax.inject</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <!-- Not relocated: it logs passwords at DEBUG, which must not follow from DEBUG for io.orcastrike. -->
    <dependency>
      <groupId>org.apache.httpcomponents</groupId>
      <artifactId>httpclient</artifactId>
      <!-- It asks for older versions than those below, which fails an application's dependencyConvergence. -->
      <exclusions>
        <exclusion>
          <groupId>commons-logging</groupId>
          <artifactId>commons-logging</artifactId>
        </exclusion>
        <exclusion>
          <groupId>commons-codec</groupId>
          <artifactId>commons-codec</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>commons-logging</groupId>
      <artifactId>commons-logging</artifactId>
      <scope>runtime</scope>
    </dependency>
    <!-- Named so that users get the version that Orca is tested with. -->
    <dependency>
      <groupId>commons-codec</groupId>
      <artifactId>commons-codec</artifactId>
      <scope>runtime</scope>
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
      <groupId>ch.qos.logback</groupId>
      <artifactId>logback-classic</artifactId>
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
      <!-- For HostBom. -->
      <plugin>
        <artifactId>maven-resources-plugin</artifactId>
        <executions>
          <execution>
            <id>bom</id>
            <phase>process-resources</phase>
            <goals>
              <goal>copy-resources</goal>
            </goals>
            <configuration>
              <resources>
                <resource>
                  <directory>../integrations/orca-bom</directory>
                  <includes>
                    <include>pom.xml</include>
                  </includes>
                </resource>
              </resources>
              <outputDirectory>${project.build.outputDirectory}/io/orcastrike/maven/bom</outputDirectory>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-jar-plugin</artifactId>
        <configuration>
          <!-- Or the relocated jar of an earlier build is relocated again. -->
          <forceCreation>true</forceCreation>
        </configuration>
        <executions>
          <!-- For the tests of other modules. -->
          <execution>
            <id>fixtures</id>
            <goals>
              <goal>test-jar</goal>
            </goals>
            <configuration>
              <includes>
                <include>**/Artifact*</include>
                <include>**/Machine*</include>
                <include>**/RepositoryFolder*</include>
                <include>**/RepositoryServer*</include>
              </includes>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <!-- A host such as Quarkus has Maven classes of its own, in versions that do not fit these. -->
      <plugin>
        <artifactId>maven-shade-plugin</artifactId>
        <executions>
          <execution>
            <goals>
              <goal>shade</goal>
            </goals>
            <configuration>
              <createDependencyReducedPom>${reduce.pom}</createDependencyReducedPom>
              <artifactSet>
                <includes>org.apache.maven*:*,org.codehaus.plexus:*,com.google.code.gson:*</includes>
              </artifactSet>
              <filters>
                <!-- META-INF/maven stays, for vulnerability scanners. This jar has the Apache License already. -->
                <filter>
                  <artifact>com.*:*</artifact>
                  <excludes>META-INF/MANIFEST.MF,META-INF/proguard/**,META-INF/versions/**</excludes>
                </filter>
                <filter>
                  <artifact>org.*:*</artifact>
                  <excludes>META-INF/MANIFEST.MF,META-INF/DEPENDENCIES,META-INF/LICENSE,META-INF/services/**,META-INF/sisu/**,META-INF/versions/**,module-info.class</excludes>
                </filter>
              </filters>
              <relocations>
                <relocation>
                  <pattern>com.google.gson</pattern>
                  <shadedPattern>io.orcastrike.shaded.com.google.gson</shadedPattern>
                </relocation>
                <relocation>
                  <pattern>org.apache.maven</pattern>
                  <shadedPattern>io.orcastrike.shaded.org.apache.maven</shadedPattern>
                  <!-- Maven groups, which the code has as text. -->
                  <excludes>org.apache.maven,org.apache.maven.plugins,org.apache.maven.resolver</excludes>
                </relocation>
                <relocation>
                  <pattern>org.codehaus.plexus</pattern>
                  <shadedPattern>io.orcastrike.shaded.org.codehaus.plexus</shadedPattern>
                </relocation>
                <relocation>
                  <pattern>org.eclipse.aether</pattern>
                  <shadedPattern>io.orcastrike.shaded.org.eclipse.aether</shadedPattern>
                </relocation>
                <relocation>
                  <pattern>org.sonatype.plexus</pattern>
                  <shadedPattern>io.orcastrike.shaded.org.sonatype.plexus</shadedPattern>
                </relocation>
                <relocation>
                  <pattern>^licenses/</pattern>
                  <shadedPattern>META-INF/licenses/plexus/</shadedPattern>
                  <rawString>true</rawString>
                </relocation>
              </relocations>
              <transformers>
                <transformer implementation="org.apache.maven.plugins.shade.resource.AppendingTransformer">
                  <resource>META-INF/NOTICE</resource>
                </transformer>
                <transformer implementation="org.apache.maven.plugins.shade.resource.IncludeResourceTransformer">
                  <resource>META-INF/licenses/maven/RELOCATED.txt</resource>
                  <file>${maven.multiModuleProjectDirectory}/distribution/licenses/org.apache.maven/RELOCATED.txt</file>
                </transformer>
              </transformers>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <!-- The tests run against the relocated jar, without the original Maven. -->
      <plugin>
        <artifactId>maven-surefire-plugin</artifactId>
        <executions>
          <execution>
            <id>default-test</id>
            <phase>integration-test</phase>
          </execution>
        </executions>
        <configuration>
          <classesDirectory>${project.build.directory}/${project.build.finalName}.jar</classesDirectory>
          <classpathDependencyExcludes>org.apache.maven*:*,com.google.code.gson:*</classpathDependencyExcludes>
        </configuration>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <id>publish</id>
      <activation>
        <property>
          <name>publish</name>
        </property>
      </activation>
      <build>
        <plugins>
          <!-- Shading removes Maven from the POM, which is flattened afterwards. -->
          <plugin>
            <groupId>org.codehaus.mojo</groupId>
            <artifactId>flatten-maven-plugin</artifactId>
            <executions>
              <execution>
                <id>flatten</id>
                <phase>pre-integration-test</phase>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
