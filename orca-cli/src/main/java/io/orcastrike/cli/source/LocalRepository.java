package io.orcastrike.cli.source;

import io.orcastrike.cli.process.CliException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Finds Maven's local repository by asking Maven, since it depends on settings, options and
 * variables.
 */
final class LocalRepository {
  /** A pom that depends only on the dependency plugin, which Maven needs anyway. */
  private static final String QUESTION =
      """
      <project xmlns="http://maven.apache.org/POM/4.0.0">
        <modelVersion>4.0.0</modelVersion>
        <groupId>orca</groupId>
        <artifactId>local-repository</artifactId>
        <version>1</version>
        <packaging>pom</packaging>
        <dependencies>
          <dependency>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-dependency-plugin</artifactId>
            <version>$VERSION</version>
            <exclusions>
              <exclusion>
                <groupId>*</groupId>
                <artifactId>*</artifactId>
              </exclusion>
            </exclusions>
          </dependency>
        </dependencies>
      </project>
      """;

  private LocalRepository() {}

  /** Asks Maven where it is for this module. */
  static Path of(MavenProcess maven, Path root, Path module)
      throws CliException, InterruptedException, IOException {
    Path folder = Files.createDirectories(module.resolve("target/orca/local-repository"));
    Path pom = folder.resolve("pom.xml");
    Files.writeString(pom, QUESTION.replace("$VERSION", MavenProcess.DEPENDENCY_PLUGIN_VERSION));
    List<String> arguments = new ArrayList<>(List.of("-f", pom.toString()));
    arguments.addAll(MavenProcess.WRITE_CLASS_PATH);
    maven.run(root, arguments, "finding Maven's local repository", module);
    return holding("org/apache/maven/plugins/maven-dependency-plugin", folder).orElseThrow();
  }

  /** Returns where it was when Maven last compiled this module against Orca. */
  static Optional<Path> ofLastRun(Path module) throws IOException {
    return holding("io/orcastrike/orca-api", module);
  }

  private static Optional<Path> holding(String library, Path module) throws IOException {
    Path classPath = module.resolve(MavenProcess.CLASS_PATH_FILE);
    if (!Files.exists(classPath)) {
      return Optional.empty();
    }
    return MavenModule.read(classPath).stream()
        .map(Path::toString)
        .filter(jar -> jar.contains("/" + library + "/"))
        .map(jar -> Path.of(jar.substring(0, jar.lastIndexOf("/" + library + "/"))))
        .findFirst();
  }
}
