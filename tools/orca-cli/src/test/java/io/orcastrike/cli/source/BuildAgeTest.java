package io.orcastrike.cli.source;

import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.maven.Coordinates;
import io.orcastrike.maven.PublishedBuild;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BuildAgeTest {
  private static final Instant BUILT = Instant.parse("2020-11-22T10:11:12Z");
  private static final PublishedBuild BUILD =
      new PublishedBuild(new Coordinates("com.acme", "shop", "1.2", Optional.empty()), BUILT);

  @TempDir Path folder;
  private Path source;

  @BeforeEach
  void writeSourceInSecondOfBuild() throws IOException {
    source = Files.createFile(folder.resolve("Shop.java")).toRealPath();
    Files.setLastModifiedTime(source, FileTime.from(BUILT.plusMillis(900)));
    Files.setLastModifiedTime(folder, FileTime.from(BUILT));
  }

  private Optional<String> warning() {
    return BuildAge.warning(BUILD, List.of(folder, folder.resolve("missing")));
  }

  @Test
  void namesBuildAndAge() {
    assertThat(BuildAge.describe(BUILD, BUILT.plus(Duration.ofMinutes(200))))
        .isEqualTo("running com.acme:shop:1.2, built 3 hours ago");
    assertThat(BuildAge.describe(BUILD, BUILT.minusSeconds(5))).endsWith("built 0 seconds ago");
  }

  @Test
  void acceptsUnchangedSources() {
    assertThat(warning()).isEmpty();
  }

  @Test
  void namesEditedFileRatherThanItsFolder() throws IOException {
    Files.setLastModifiedTime(source, FileTime.from(BUILT.plusSeconds(1)));
    Files.setLastModifiedTime(folder, FileTime.from(BUILT.plusSeconds(2)));

    assertThat(warning().orElseThrow()).contains(source + " is newer than the build com.acme");
  }

  @Test
  void noticesDeletedFile() throws IOException {
    Files.delete(source);

    assertThat(warning().orElseThrow()).contains(folder.toRealPath() + " is newer");
  }
}
