package io.orcastrike.maven;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.orcastrike.spi.TestNotFoundException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The class path of a list of libraries is that of a Maven project which depends on them all. */
class LibrariesTest {
  @TempDir Path folder;
  private RepositoryFolder repository;
  private MavenLoader loader;

  @BeforeEach
  void deploy() throws IOException {
    repository =
        new RepositoryFolder(folder.resolve("repository"))
            .deploy(Artifact.of("org.lib:a:1").needing("org.lib:c:1"))
            .deploy(Artifact.of("org.lib:b:1").needing("org.lib:c:2"))
            .deploy(Artifact.of("org.lib:c:1"))
            .deploy(Artifact.of("org.lib:c:2"))
            .deploy(Artifact.of("org.lib:d:1"));
    loader =
        Machine.in(folder.resolve("machine")).loader().repository("acme", repository.url()).build();
  }

  private List<String> jars(String... libraries) throws TestNotFoundException {
    return loader.libraries(List.of(libraries)).stream()
        .map(file -> file.getFileName().toString())
        .toList();
  }

  @Test
  void keepsEveryLibraryInTheGivenOrder() throws Exception {
    assertThat(jars("org.lib:a:1", "org.lib:d:1")).containsExactly("a-1.jar", "c-1.jar", "d-1.jar");
    assertThat(jars("org.lib:d:1", "org.lib:a:1")).containsExactly("d-1.jar", "a-1.jar", "c-1.jar");
  }

  @Test
  void prefersTheFirstOfEquallyNearVersions() throws Exception {
    assertThat(jars("org.lib:a:1", "org.lib:b:1")).containsExactly("a-1.jar", "c-1.jar", "b-1.jar");
    assertThat(jars("org.lib:b:1", "org.lib:a:1")).containsExactly("b-1.jar", "c-2.jar", "a-1.jar");
  }

  @Test
  void prefersAListedVersionToATransitiveOne() throws Exception {
    assertThat(jars("org.lib:a:1", "org.lib:d:1", "org.lib:c:2"))
        .containsExactly("a-1.jar", "d-1.jar", "c-2.jar");
  }

  @Test
  void usesTheLastVersionOfALibraryListedTwice() throws Exception {
    assertThat(jars("org.lib:c:2", "org.lib:d:1", "org.lib:c:1"))
        .containsExactly("c-1.jar", "d-1.jar");
  }

  @Test
  void doesNotApplyManagedVersionsOfOneLibraryToAnother() throws Exception {
    repository.deploy(Artifact.of("org.lib:e:1").managing("org.lib:c:2"));

    assertThat(jars("org.lib:e:1", "org.lib:a:1")).containsExactly("e-1.jar", "a-1.jar", "c-1.jar");
  }

  @Test
  void followsARelocation() throws Exception {
    repository.deploy(
        Artifact.of("org.lib:old:1")
            .withPom(
                "<distributionManagement><relocation><artifactId>d</artifactId></relocation>"
                    + "</distributionManagement>"));

    assertThat(jars("org.lib:old:1")).containsExactly("d-1.jar");
  }

  @Test
  void refusesLibraryForNewerOrca() throws Exception {
    repository.deploy(Artifact.of("com.acme:journeys:1").needing("io.orcastrike:orca-api:1.10.0"));

    assertThatThrownBy(() -> jars("com.acme:journeys:1"))
        .isInstanceOf(TestNotFoundException.class)
        .hasMessageContaining("built for Orca 1.10.0, but this is Orca 1.9.0")
        .hasMessageContaining("where: com.acme:journeys:1");
  }

  @Test
  void namesTheMissingLibrary() {
    assertThatThrownBy(() -> jars("org.lib:a:1", "org.lib:gone:1"))
        .isInstanceOf(TestNotFoundException.class)
        .hasMessageStartingWith("org.lib:gone:1 cannot be found");
  }
}
