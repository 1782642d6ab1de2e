package io.orcastrike.cli.source;

import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.cli.TestConsole;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Uses a script in place of Maven's wrapper, which counts how often it is called. */
class MavenModuleTest {
  @TempDir Path project;

  @Test
  void compilesAgainOnlyAfterDistantParentHasChanged() throws Exception {
    Path parent = Files.writeString(project.resolve("pom.xml"), "<project/>");
    Path folder = Files.createDirectories(project.resolve("tests/load"));
    Files.writeString(folder.resolve("pom.xml"), "<project/>");
    Path wrapper =
        Files.writeString(
            folder.resolve("mvnw"), "#!/bin/sh\necho >>calls\n: >" + MavenProcess.CLASS_PATH_FILE);
    assertThat(wrapper.toFile().setExecutable(true)).isTrue();
    Files.createDirectories(folder.resolve("target/classes"));
    Files.createDirectories(folder.resolve("target/orca"));
    MavenModule module =
        new MavenModule(new TestConsole().in(project).console(), folder, List.of());

    module.classPath();
    module.classPath();
    assertThat(Files.readAllLines(folder.resolve("calls"))).hasSize(1);

    Files.writeString(parent, "<project><version>2</version></project>");
    module.classPath();
    assertThat(Files.readAllLines(folder.resolve("calls"))).hasSize(2);
  }
}
