package io.orcastrike.cli.source;

import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.maven.Machine;
import io.orcastrike.maven.MavenLoader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class OwnRepositoryTest {
  private static final String SNAPSHOT =
      "io/orcastrike/orca-api/2-SNAPSHOT/orca-api-2-SNAPSHOT.jar";
  private static final String RELEASE = "io/orcastrike/orca-api/1/orca-api-1.jar";

  @TempDir Path folder;
  private Path target;
  private OwnRepository own;

  @BeforeEach
  void fill() throws IOException {
    target = folder.resolve("target");
    own = new OwnRepository(folder.resolve("own"));
    write(own.folder().resolve(SNAPSHOT), "abc");
    write(own.folder().resolve(RELEASE), "abc");
  }

  @Test
  void deploysArtifactsWithChecksumsAndGitSettings() throws IOException {
    write(own.folder().resolve(RELEASE).resolveSibling("_remote.repositories"), "");
    own.deployTo(target, Instant.parse("2026-03-04T05:06:07Z"));
    String snapshots = "io/orcastrike/orca-api/2-SNAPSHOT/";
    assertThat(files())
        .containsExactlyInAnyOrder(
            ".gitattributes",
            ".gitignore",
            RELEASE,
            RELEASE + ".sha1",
            snapshots + "orca-api-2-20260304.050607-1.jar",
            snapshots + "orca-api-2-20260304.050607-1.jar.sha1",
            snapshots + "maven-metadata.xml",
            snapshots + "maven-metadata.xml.sha1");
    assertThat(target.resolve(RELEASE + ".sha1"))
        .hasContent("a9993e364706816aba3e25717850c26c9cd0d89d"); // of "abc", from FIPS 180
  }

  @Test
  void projectsSharingOneCacheEachGetTheirOwnSnapshot() throws Exception {
    Machine machine = Machine.in(folder.resolve("machine"));
    String name = "io/orcastrike/orca-core/2-SNAPSHOT/orca-core-2-SNAPSHOT";
    write(
        own.folder().resolve(name + ".pom"),
        """
        <project>
          <modelVersion>4.0.0</modelVersion>
          <groupId>io.orcastrike</groupId>
          <artifactId>orca-core</artifactId>
          <version>2-SNAPSHOT</version>
        </project>
        """);
    for (int build : List.of(2, 1)) {
      Path jar = own.folder().resolve(name + ".jar");
      try (JarOutputStream out = new JarOutputStream(Files.newOutputStream(jar))) {
        out.putNextEntry(new JarEntry("build-" + build));
      }
      Path project = folder.resolve("project " + build);
      own.deployTo(project, Instant.ofEpochSecond(build));
      MavenLoader maven =
          MavenLoader.builder()
              .settings(machine.settings())
              .localRepository(machine.localRepository().root())
              .repository("orca", project.toUri().toString())
              .snapshots(true)
              .build();
      assertThat(maven.libraries(List.of("io.orcastrike:orca-core:2-SNAPSHOT")).getFirst())
          .hasSameBinaryContentAs(jar);
    }
  }

  @Test
  void reportsLibraryVersion() throws Exception {
    OwnRepository one = new OwnRepository(folder.resolve("one"));
    write(one.folder().resolve(SNAPSHOT), "");
    write(one.folder().resolve("io/orcastrike/orca-api/maven-metadata-local.xml"), "");
    assertThat(one.version()).isEqualTo("2-SNAPSHOT");
  }

  private List<String> files() throws IOException {
    try (Stream<Path> files = Files.walk(target)) {
      return files
          .filter(Files::isRegularFile)
          .map(file -> target.relativize(file).toString())
          .toList();
    }
  }

  private static void write(Path file, String text) throws IOException {
    Files.createDirectories(file.getParent());
    Files.writeString(file, text);
  }
}
