package io.orcastrike.cli.source;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.orcastrike.api.LoadTest;
import io.orcastrike.cli.SwarmResult;
import io.orcastrike.cli.TestConsole;
import io.orcastrike.cli.source.ProjectTemplate.Protocol;
import io.orcastrike.cli.source.ProjectTemplate.Repository;
import io.orcastrike.fixtures.Checkout;
import io.orcastrike.http.Http;
import io.orcastrike.maven.Artifact;
import io.orcastrike.maven.Machine;
import io.orcastrike.maven.RepositoryFolder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class ProjectTemplateTest {
  private static final Pattern PLUGIN =
      Pattern.compile("<artifactId>(maven-\\w+-plugin)</artifactId>\\s*<version>([^<]+)</version>");

  /**
   * What Orca itself is built with is there already, so that a project builds without a network.
   */
  @Test
  void pinsPluginsToOrcaBuildVersions() throws Exception {
    List<String> own = plugins(Files.readString(Checkout.file("pom.xml")));
    List<String> made =
        plugins(
            ProjectTemplate.files("shop-load", "1", false, Protocol.HTTP, Optional.empty())
                .getOrDefault("pom.xml", ""));
    assertThat(own).containsAll(made);
    assertThat(made).hasSize(7);
  }

  @Test
  void namesTheFilesAfterTheProject() {
    Map<String, String> files =
        ProjectTemplate.files("shop-load", "1", false, Protocol.HTTP, Optional.empty());
    assertThat(files)
        .containsOnlyKeys(
            ".gitattributes",
            ".gitignore",
            ".mvn/wrapper/maven-wrapper.properties",
            "AGENTS.md",
            "README.md",
            "cheat-sheet.md",
            "mvnw",
            "mvnw.cmd",
            "pom.xml",
            "src/main/java/shopload/ShopLoad.java",
            "src/test/java/shopload/ShopLoadTest.java",
            "src/test/resources/junit-platform.properties");
    assertNoPlaceholders(files);
  }

  @Test
  void namesTheBuiltInServerUnlessGivenATarget(@TempDir Path folder) throws Exception {
    Files.writeString(
        folder.resolve("Shop.java"),
        ProjectTemplate.files("shop", "1", false, Protocol.HTTP, Optional.empty())
            .getOrDefault("src/main/java/shop/Shop.java", ""));
    TestConsole misspelt = new TestConsole().in(folder);
    misspelt.run("check", "Shop.java", "--param", "traget=http://127.0.0.1:1");
    assertThat(misspelt.out()).contains("shop on its built-in example server");
    TestConsole given = new TestConsole().in(folder);
    assertThat(given.run("check", "Shop.java", "--param", "target=http://127.0.0.1:1")).isZero();
    assertThat(given.out()).doesNotContain("built-in");
  }

  @Test
  void includesCheatSheetOfTheDocs() throws Exception {
    Map<String, String> files =
        ProjectTemplate.files("shop-load", "1", false, Protocol.HTTP, Optional.empty());
    assertThat(files.get("cheat-sheet.md"))
        .isEqualTo(Files.readString(Checkout.file("docs/reference/cheat-sheet.md")));
    assertThat(files.get("AGENTS.md")).contains("](cheat-sheet.md)");
  }

  @Test
  void linksOnlyToFilesOfTheProject() {
    Map<String, String> files =
        ProjectTemplate.files("shop-load", "1", false, Protocol.HTTP, Optional.empty());
    Pattern link = Pattern.compile("]\\(([^)#]+)");
    assertThat(files.values().stream().flatMap(text -> link.matcher(text).results()))
        .map(found -> found.group(1))
        .isNotEmpty()
        .isSubsetOf(files.keySet());
  }

  @Test
  void generatesGradleBuildInsteadOfPom() {
    Map<String, String> files =
        ProjectTemplate.files("shop-load", "1", true, Protocol.HTTP, Optional.empty());
    assertThat(files)
        .containsKeys("build.gradle", "settings.gradle")
        .doesNotContainKeys("pom.xml", "mvnw");
    assertThat(files.get("build.gradle"))
        .contains("orcaVersion = '1'", "io.orcastrike:orca-junit:$orcaVersion");
    assertNoPlaceholders(files);
  }

  @Test
  void mentionsGrpcOnlyInGrpcProject() {
    for (boolean gradle : List.of(false, true)) {
      Map<String, String> files =
          ProjectTemplate.files("a", "1", gradle, Protocol.GRPC, Optional.empty());
      assertThat(files).containsKey("src/main/proto/greeter.proto");
      assertThat(files.get(gradle ? "build.gradle" : "pom.xml")).contains("orca-grpc", "protoc");
      assertNoPlaceholders(files);
      assertThat(ProjectTemplate.files("a", "1", gradle, Protocol.HTTP, Optional.empty()).values())
          .noneMatch(text -> text.contains("grpc"));
    }
  }

  @Test
  void pointsAtGivenRepository() {
    Optional<Repository> plain = Optional.of(Repository.parse("https://acme.example/r&d"));
    assertThat(ProjectTemplate.files("shop-load", "1", false, Protocol.HTTP, plain).get("pom.xml"))
        .contains("<id>orca</id>", "<url>https://acme.example/r&amp;d</url>")
        .doesNotContain(ProjectTemplate.REPOSITORY_FOLDER);
    Optional<Repository> named = Optional.of(Repository.parse("acme=https://acme.example/o'b"));
    assertThat(
            ProjectTemplate.files("shop-load", "1", true, Protocol.HTTP, named).get("build.gradle"))
        .contains("name = 'acme'", "uri('https://acme.example/o%27b')");
  }

  @Test
  @Tag("machine") // Maven takes its time
  @Timeout(180)
  void deploysAndRunsByCoordinates(@TempDir Path folder) throws Exception {
    // Without a locale, the JVM cannot name such a file.
    boolean hasUmlauts = "UTF-8".equals(System.getProperty("sun.jnu.encoding"));
    Path project = folder.resolve(hasUmlauts ? "Jo Müller" : "Jo Miller").resolve("shop-load");
    for (Map.Entry<String, String> file :
        ProjectTemplate.files("shop-load", "0", false, Protocol.HTTP, Optional.empty())
            .entrySet()) {
      Path path = project.resolve(file.getKey());
      Files.createDirectories(path.getParent());
      // This test is not about times, and a busy machine may miss the template's limit.
      Files.writeString(path, file.getValue().replace("ofMillis(500)", "ofMillis(60_000)"));
    }
    Machine author = Machine.in(folder.resolve("author"));
    install(author);
    String local = "-Dmaven.repo.local=" + author.localRepository().root();
    String settings = settings(folder.resolve("global.xml")).toString();
    TestConsole console = new TestConsole().in(folder).with("PATH", System.getenv("PATH"));
    new MavenProcess(console.console(), _ -> true)
        .run(
            project,
            List.of("-gs", settings, local, "-Dmaven.test.skip=true", "deploy"),
            "deploying",
            project);

    Machine anyone = Machine.in(folder.resolve("anyone"));
    List<String> command =
        new ArrayList<>(List.of("run", "com.example:shop-load:1.0-SNAPSHOT", "--snapshots"));
    RepositoryFolder deployed = new RepositoryFolder(project.resolve("target/repository"));
    command.addAll(List.of("--repository", "releases=" + deployed.url()));
    command.addAll(List.of("--settings", anyone.settings().toString()));
    command.addAll(List.of("--local-repository", anyone.localRepository().root().toString()));
    command.addAll(List.of("--max-duration", "6s", "--max-lag", "10s", "--json"));
    int exitCode = console.run(command.toArray(String[]::new));
    assertThat(exitCode).as(console.err() + console.out()).isZero();
    JsonNode result = SwarmResult.parse(console.out());
    assertThat(result.path("faults").findValuesAsText("kind")).doesNotContain("DataMissing");
    assertThat(result.at("/info/plan").asText())
        .isEqualTo("shop-load on its built-in example server");
    assertThat(result.at("/info/test").asText()).matches("com.example:shop-load:1.0-[0-9.]+-1");
    assertThat(result.at("/totals/succeeded").asLong()).isPositive();
  }

  /**
   * Puts what the project needs of Orca where Maven finds it; of the part for JUnit only the name.
   */
  private static void install(Machine author) throws Exception {
    author.localRepository().deploy(Artifact.of("io.orcastrike:orca-junit:0"));
    install(author, "io.orcastrike:orca-api:0", LoadTest.class);
    install(author, "io.orcastrike:orca-http:0", Http.class);
  }

  private static void install(Machine author, String coordinates, Class<?> of) throws Exception {
    author.localRepository().deploy(Artifact.of(coordinates));
    Path jar = author.localRepository().file(coordinates, ".jar");
    Path classes = Path.of(of.getProtectionDomain().getCodeSource().getLocation().toURI());
    if (Files.isRegularFile(classes)) {
      Files.copy(classes, jar, StandardCopyOption.REPLACE_EXISTING);
      return;
    }
    try (JarOutputStream out = new JarOutputStream(Files.newOutputStream(jar));
        Stream<Path> files = Files.walk(classes)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        out.putNextEntry(new JarEntry(classes.relativize(file).toString().replace('\\', '/')));
        Files.copy(file, out);
      }
    }
  }

  /** Writes global settings by which Maven takes what this build has fetched from there. */
  private static Path settings(Path file) throws Exception {
    Path fetched =
        Path.of(
            System.getProperty(
                "localRepository", System.getProperty("user.home") + "/.m2/repository"));
    String repository =
        "<id>fetched</id><url>%s</url><releases><checksumPolicy>ignore</checksumPolicy></releases>"
            .formatted(fetched.toUri());
    return Files.writeString(
        file,
        """
        <settings>
          <profiles>
            <profile>
              <id>this-build</id>
              <repositories><repository>%s</repository></repositories>
              <pluginRepositories><pluginRepository>%s</pluginRepository></pluginRepositories>
            </profile>
          </profiles>
          <activeProfiles><activeProfile>this-build</activeProfile></activeProfiles>
        </settings>
        """
            .formatted(repository, repository));
  }

  /** The wrapper's scripts have variables of their own. */
  private static void assertNoPlaceholders(Map<String, String> files) {
    assertThat(files.keySet())
        .filteredOn(name -> !name.startsWith("mvnw"))
        .noneMatch(name -> files.getOrDefault(name, "").matches("(?s).*\\$[A-Z].*"));
  }

  private static List<String> plugins(String pom) {
    return PLUGIN
        .matcher(pom)
        .results()
        .map(MatchResult::group)
        .map(ProjectTemplateTest::brief)
        .toList();
  }

  private static String brief(String plugin) {
    return plugin.replaceAll("\\s+", "");
  }
}
