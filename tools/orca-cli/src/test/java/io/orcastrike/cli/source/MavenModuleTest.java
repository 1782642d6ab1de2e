package io.orcastrike.cli.source;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MavenModuleTest {
  @TempDir Path project;

  @Test
  void findsRootThroughAggregators() throws IOException {
    writePom("", "<module>tests</module>");
    writePom("tests", "<module>load</module>");

    assertThat(MavenModule.root(project.resolve("tests/load"))).isEqualTo(project);
  }

  @Test
  void findsRootThatListsModuleInSubfolder() throws IOException {
    writePom("", "<module>tests/load</module>");

    assertThat(MavenModule.root(project.resolve("tests/load"))).isEqualTo(project);
  }

  @Test
  void buildsUnlistedModuleAlone() throws IOException {
    writePom("", "<module>service</module>");

    assertThat(MavenModule.root(project.resolve("load"))).isEqualTo(project.resolve("load"));
  }

  @Test
  void readsPomInLatin1() throws IOException {
    writePom("", "<!-- by Jörg --><module>load</module>");

    assertThat(MavenModule.root(project.resolve("load"))).isEqualTo(project);
  }

  private void writePom(String folder, String modules) throws IOException {
    Files.writeString(
        Files.createDirectories(project.resolve(folder)).resolve("pom.xml"),
        "<project><modules>%s</modules></project>".formatted(modules),
        ISO_8859_1);
  }
}
