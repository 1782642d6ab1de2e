package io.orcastrike.maven;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.orcastrike.maven.RepositoryServer.Mode;
import io.orcastrike.result.LockedFile;
import io.orcastrike.spi.TestNotFoundException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A snapshot was downloaded, and then a repository fails. */
@Timeout(60)
@Tag("slow")
class CachedSnapshotTest {
  private static final String TEST = "com.acme:shop:1-SNAPSHOT";
  private static final String LIBRARY = "org.lib:a:1-SNAPSHOT";
  private static final String TIME = "20201122.101112";
  private static final String BUILD = "com.acme:shop:1-" + TIME + "-1";

  @TempDir Path folder;
  private RepositoryFolder repository;
  private RepositoryServer server;
  private Machine machine;

  @BeforeEach
  void download() throws Exception {
    repository =
        new RepositoryFolder(folder.resolve("repository"))
            .deploy(Artifact.of(LIBRARY), TIME, 1)
            .deploy(test(TEST).needing(LIBRARY), TIME, 1);
    server = new RepositoryServer(repository);
    machine = Machine.in(folder.resolve("machine"));
    loader().build().find(TEST);
  }

  @AfterEach
  void close() {
    server.close();
  }

  private static Artifact test(String coordinates) {
    return Artifact.test(coordinates, "com.acme.ShopTest");
  }

  private MavenLoader.Builder loader() {
    return machine.loader().repository("acme", server.url()).snapshots(true);
  }

  private static void assertRefused(MavenLoader.Builder loader, String test, String... parts) {
    assertThatThrownBy(() -> loader.build().find(test))
        .isInstanceOf(TestNotFoundException.class)
        .hasNoCause()
        .hasMessageContainingAll(parts)
        .hasMessageContainingAll("cannot check for a newer build", "--offline", "offline(true)")
        .hasMessageNotContaining("hunter2");
  }

  @Test
  void refusesEachTimeAfterPasswordExpired() {
    server.requiring("orca", "new");

    assertRefused(loader(), TEST, TEST, TIME, "acme (%s): 401".formatted(server.url()));
    assertThatThrownBy(() -> loader().build().findBuild(TEST)).hasMessageContaining("): 401");
  }

  @ParameterizedTest
  @CsvSource({"FORBIDDING, '): 403'", "FAILING, status 500"})
  void refusesUntilRepositoryRecovers(Mode mode, String answer) throws Exception {
    server.mode(mode);
    assertRefused(loader(), TEST, answer);

    server.mode(Mode.FINE);
    assertThat(loader().build().find(TEST).address()).isEqualTo(BUILD);
  }

  @Test
  void refusesIfRepositoryIsSilent() {
    server.mode(Mode.HANGING);

    assertRefused(loader().timeout(Duration.ofMillis(200)), TEST, "timed out");
  }

  @Test
  void refusesIfRepositoryIsDown() {
    server.close();

    assertRefused(loader(), TEST, "refused");
  }

  @Test
  void doesNotFindSnapshotThatRepositoryNoLongerHas() throws IOException {
    Files.delete(repository.file(TEST, "").resolveSibling("maven-metadata.xml"));

    assertThatThrownBy(() -> loader().build().find(TEST))
        .hasMessageContainingAll(TEST + " cannot be found", server.url() + "): not found");
  }

  @Test
  void refusesCopyThatMavenLeft() throws Exception {
    for (String each : List.of(TEST, LIBRARY)) {
      for (String extension : List.of(".pom", ".jar")) {
        Path copy = machine.localRepository().file(each, extension);
        String build = copy.getFileName().toString().replace("SNAPSHOT", TIME + "-1");
        Files.copy(copy.resolveSibling(build), copy);
      }
    }
    assertThat(loader().build().find(TEST).address()).isEqualTo(BUILD);

    server.mode(Mode.FAILING);
    MavenLoader.Builder renamed = machine.loader().repository("new", server.url()).snapshots(true);
    assertRefused(renamed, TEST, TIME, "status 500");

    server.mode(Mode.FINE);
    Files.delete(repository.file(TEST, "").resolveSibling("maven-metadata.xml"));
    assertRefused(loader(), TEST, TIME, server.url() + "): not found");
    assertThat(loader().offline(true).build().find(TEST).address()).isEqualTo(TEST);
  }

  @Test
  void namesMirrorWithoutItsPassword() throws Exception {
    machine.configure(
        "",
        "<mirror><id>office</id><mirrorOf>acme</mirrorOf><url>%s</url></mirror>"
            .formatted(server.url().replace("//", "//orca:hunter2@")));
    loader().build().find(TEST);
    server.mode(Mode.FAILING);

    assertRefused(loader(), TEST, "office (", "status 500");
  }

  @Test
  void refusesCachedLibrary() throws Exception {
    repository.deploy(test("com.acme:shop:2").needing(LIBRARY));
    loader().build().find("com.acme:shop:2");
    server.mode(Mode.FAILING);

    assertRefused(loader(), "com.acme:shop:2", LIBRARY);
    assertThatThrownBy(() -> loader().build().libraries(List.of(LIBRARY)))
        .hasMessageContaining("cannot check for a newer build of " + LIBRARY);
  }

  @Test
  void refusesCachedBom() throws Exception {
    String bom = "com.acme:bom:1-SNAPSHOT";
    repository
        .deploy(Artifact.of(bom).packagedAs("pom"), TIME, 1)
        .deploy(test("com.acme:shop:2").importing(bom));
    loader().build().find("com.acme:shop:2");
    server.mode(Mode.FAILING);

    assertRefused(loader(), "com.acme:shop:2", bom);
  }

  @Test
  void usesCachedBuildOffline() throws Exception {
    server.mode(Mode.FAILING);
    assertRefused(loader(), TEST, "status 500");

    assertThat(loader().offline(true).build().find(TEST).address()).isEqualTo(BUILD);
  }

  @Test
  void usesExactBuildWithItsCachedLibraries() throws Exception {
    server.mode(Mode.FAILING);

    assertThat(loader().build().find(BUILD).lock())
        .extracting(LockedFile::name)
        .containsExactly(TEST, LIBRARY);
  }

  @Test
  void usesCachedReleaseWithRangeOfReleases() throws Exception {
    repository
        .deploy(Artifact.of("org.lib:b:1"))
        .deploy(test("com.acme:shop:2").needing("org.lib:b:[1,2)"));
    Path versions = repository.root().resolve("org/lib/b/maven-metadata.xml");
    Files.writeString(
        versions,
        "<metadata><versioning><versions><version>1</version></versions></versioning></metadata>");
    Files.writeString(
        Path.of(versions + ".sha1"), RepositoryFolder.sha1(Files.readAllBytes(versions)));
    List<LockedFile> lock = loader().build().find("com.acme:shop:2").lock();
    server.mode(Mode.FAILING);

    assertThat(loader().build().find("com.acme:shop:2").lock()).hasSize(2).isEqualTo(lock);
  }

  @Test
  void usesSnapshotThatWasInstalledLater() throws Exception {
    Path jar = machine.localRepository().deploy(test(TEST)).file(TEST, ".jar");
    Files.writeString(
        jar.resolveSibling("maven-metadata-local.xml"),
        """
        <metadata><versioning>
          <snapshot><localCopy>true</localCopy></snapshot><lastUpdated>20201123000000</lastUpdated>
        </versioning></metadata>
        """);
    server.mode(Mode.FAILING);

    assertThat(loader().build().find(TEST).address()).isEqualTo(TEST);
  }

  @Test
  void ignoresUnrelatedRepositoryThatFails() throws Exception {
    try (RepositoryServer other = new RepositoryServer(repository).mode(Mode.FAILING)) {
      MavenLoader loader = loader().repository("other", other.url()).build();

      assertThat(loader.find(TEST).address()).isEqualTo(BUILD);
      assertThat(other.requests()).isNotEmpty();
    }
  }

  @Test
  void ignoresFormerRepositoryIfAnotherHasNewerBuild() throws Exception {
    RepositoryFolder other =
        new RepositoryFolder(folder.resolve("other")).deploy(test(TEST), "20201123.000000", 2);
    server.mode(Mode.FAILING);

    assertThat(loader().repository("other", other.url()).build().find(TEST).address())
        .isEqualTo("com.acme:shop:1-20201123.000000-2");
  }
}
