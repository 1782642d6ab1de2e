package io.orcastrike.report;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.extension.AnnotatedElementContext;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.io.TempDirFactory;

class EarlierFilesTest {
  /** Creates a folder on another file system than the usual temporary folders. */
  static final class Volume implements TempDirFactory {
    @Override
    public Path createTempDirectory(AnnotatedElementContext element, ExtensionContext test)
        throws IOException {
      return Files.createTempDirectory(Path.of("/dev/shm"), "orca");
    }
  }

  @Test
  @EnabledOnOs(OS.LINUX)
  void keepsEarlierRunsOnTheirVolume(
      @TempDir Path parent, @TempDir(factory = Volume.class) Path volume) throws IOException {
    Path out = Files.createSymbolicLink(parent.resolve("out"), volume);

    for (String run : new String[] {"first", "second"}) {
      Files.writeString(out.resolve("result.json"), run);
      EarlierFiles.moveAway(out);
    }

    assertThat(volume.resolve("earlier.1/result.json")).hasContent("first");
    assertThat(volume.resolve("earlier.2/result.json")).hasContent("second");
    assertThat(volume.resolve("result.json")).doesNotExist();
    assertThat(parent.toFile().list()).containsExactly("out");
  }
}
