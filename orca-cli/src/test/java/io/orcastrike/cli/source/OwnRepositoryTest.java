package io.orcastrike.cli.source;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class OwnRepositoryTest {
  private static final String SNAPSHOT =
      "io/orcastrike/orca-api/2-SNAPSHOT/orca-api-2-SNAPSHOT.jar";
  private static final String RELEASE = "io/orcastrike/orca-api/1/orca-api-1.jar";

  @TempDir Path folder;
  private Path local;
  private OwnRepository own;

  @BeforeEach
  void fill() throws IOException {
    local = folder.resolve("local");
    own = new OwnRepository(folder.resolve("own"));
    write(own.folder().resolve(SNAPSHOT), "ours");
    write(own.folder().resolve(RELEASE), "ours");
  }

  @Test
  void populatesEmptyRepository() throws IOException {
    own.copyTo(local);
    assertThat(files()).containsExactlyInAnyOrder(SNAPSHOT, RELEASE);
    assertThat(local.resolve(RELEASE)).hasContent("ours");
  }

  @Test
  void keepsExistingRelease() throws IOException {
    write(local.resolve(RELEASE), "published");
    own.copyTo(local);
    assertThat(local.resolve(RELEASE)).hasContent("published");
  }

  @Test
  void replacesStaleSnapshotAtomically() throws IOException {
    write(local.resolve(SNAPSHOT), "of another build");
    try (InputStream reader = Files.newInputStream(local.resolve(SNAPSHOT))) {
      own.copyTo(local);
      assertThat(reader).hasContent("of another build");
    }
    assertThat(local.resolve(SNAPSHOT)).hasContent("ours");
    assertThat(files()).hasSize(2);
  }

  @Test
  void reportsLibraryVersion() throws Exception {
    OwnRepository one = new OwnRepository(folder.resolve("one"));
    write(one.folder().resolve(SNAPSHOT), "");
    write(one.folder().resolve("io/orcastrike/orca-api/maven-metadata-local.xml"), "");
    assertThat(one.version()).isEqualTo("2-SNAPSHOT");
  }

  private List<String> files() throws IOException {
    try (Stream<Path> files = Files.walk(local)) {
      return files
          .filter(Files::isRegularFile)
          .map(file -> local.relativize(file).toString())
          .toList();
    }
  }

  private static void write(Path file, String text) throws IOException {
    Files.createDirectories(file.getParent());
    Files.writeString(file, text);
  }
}
