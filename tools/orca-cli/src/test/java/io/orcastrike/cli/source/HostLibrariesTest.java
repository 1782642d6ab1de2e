package io.orcastrike.cli.source;

import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.cli.process.CliException;
import io.orcastrike.core.internal.loader.HostLibrary;
import io.orcastrike.core.loader.InlineBundle;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** What the command line provides to a test, and therefore does not send to drones. */
class HostLibrariesTest {
  @TempDir Path folder;

  static Stream<HostLibrary> libraries() {
    return Stream.concat(HostLibrary.shared().stream(), HostLibrary.copied(_ -> false).stream());
  }

  @ParameterizedTest
  @MethodSource("libraries")
  void isPartOfTheProgram(HostLibrary library) {
    assertThat(System.getProperty("java.class.path")).contains(library.artifact());
    library
        .apiClass()
        .ifPresent(
            name -> assertThat(ClassLocation.of(name).toString()).contains(library.artifact()));
  }

  @Test
  void leavesProvidedLibrariesOutOfAProject() throws Exception {
    List<String> sent =
        sent(
            file("load/target/classes/Shop.class").getParent(),
            file("orca/orca-api/target/classes/Plan.class").getParent(),
            file("maven/io/orcastrike/orca-http/1.0/orca-http-1.0.jar"),
            file("maven/io/orcastrike/orca-http2/1.0/orca-http2-1.0.jar"),
            file("maven/io/orcastrike/orca-native-tls/1.0/orca-native-tls-1.0.jar"),
            file("maven/io/orcastrike/orca-shaded/1.0/orca-shaded-1.0.jar"),
            file("gradle/io.orcastrike/orca-websocket/1.0/4fe1/orca-websocket-1.0.jar"),
            file("gradle/org.slf4j/slf4j-api/2.0.17/d9e5/slf4j-api-2.0.17.jar"),
            file("maven/io/orcastrike/orca-grpc/1.0/orca-grpc-1.0.jar"),
            file("maven/com/acme/orca-http-tools/1.0/orca-http-tools-1.0.jar"));

    assertThat(sent)
        .satisfiesExactlyInAnyOrder(
            name -> assertThat(name).isEqualTo("Shop.class"),
            name -> assertThat(name).endsWith("orca-http-tools-1.0.jar"));
  }

  @Test
  void sendsAProjectBelowAFolderNamedLikeALibrary() throws Exception {
    Path classes = file("orca-http/load/target/classes/Shop.class").getParent();

    assertThat(sent(classes)).containsExactly("Shop.class");
  }

  private Path file(String name) throws IOException {
    Path file = folder.resolve(name);
    Files.createDirectories(file.getParent());
    return Files.writeString(file, name);
  }

  /** Returns the files in the bundle of a project with this class path. */
  private List<String> sent(Path... entries)
      throws CliException, InterruptedException, IOException {
    TestProject project =
        new TestProject(null, folder) {
          @Override
          public List<Path> classPath() {
            return List.of(entries);
          }
        };
    InlineBundle bundle = project.pack(Optional.empty());
    List<String> names = new ArrayList<>();
    try (ZipInputStream zip = new ZipInputStream(new ByteArrayInputStream(bundle.content()))) {
      for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
        names.add(entry.getName());
      }
    }
    return names;
  }
}
