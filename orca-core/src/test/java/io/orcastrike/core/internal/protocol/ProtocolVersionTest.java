package io.orcastrike.core.internal.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Messages and journal entries change only with their numbers. */
class ProtocolVersionTest {
  private static final Path FORMS = Path.of("src/test/resources/forms");

  /** Not a golden file, so that no tool can update it without a new version. */
  @Test
  void messagesChangeOnlyWithTheirVersion() throws Exception {
    Path file = FORMS.resolve("messages.txt");
    List<String> actual = new WireFormat().messages();
    Path written =
        Files.write(Files.createDirectories(Path.of("target")).resolve("messages.txt"), actual);

    assertThat(actual)
        .as(
            "messages have changed: raise Header.VERSION, and copy %s to %s",
            written.toAbsolutePath(), file)
        .containsExactlyInAnyOrderElementsOf(Files.readAllLines(file));
  }

  /** {@code EarlierReleasesTest} compares the file with its copy in the archive of this format. */
  @Test
  void describesTheJournal() throws IOException {
    Path file = FORMS.resolve("journal.txt");
    List<String> actual = new WireFormat().journal();
    if ("write".equals(System.getProperty("golden"))) {
      Files.write(file, actual);
    }

    assertThat(actual)
        .as("the journal has changed: see \"Stored forms\" in RELEASING.md")
        .containsExactlyInAnyOrderElementsOf(Files.readAllLines(file));
  }

  /** With these, a drone tells a leader of any version why it does not join. */
  @Test
  void headerAndRefusalNeverChange() throws IOException {
    WireFormat format = new WireFormat();

    assertThat(format.shape("", Header.class))
        .containsExactlyInAnyOrder(
            ".version: int",
            ".run: String",
            ".leader: String",
            ".sender: String",
            ".number: long",
            ".sentAt: long");
    assertThat(format.shape("", Message.Refuse.class))
        .containsExactlyInAnyOrder(
            "(refuse)",
            "(refuse).name: String",
            "(refuse).reason: String",
            "(refuse).kind = OVER_LIMITS",
            "(refuse).kind = PREPARE_FAILED",
            "(refuse).kind = OTHER",
            "(refuse).droneVersion?: String");
  }

  @Test
  void describesNestedTypesAndConstants() throws Exception {
    assertThat(String.join("\n", new WireFormat().messages()))
        .contains("= PUT_OUT", "(batch).snapshot?.", ".inFlight: ", ": Distribution");
  }
}
