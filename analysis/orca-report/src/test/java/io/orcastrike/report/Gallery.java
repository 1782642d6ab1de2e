package io.orcastrike.report;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * The exact text of answers, in {@code src/test/resources/gallery}, so that a change of wording
 * shows in a review. {@code -Dgolden=write} writes them anew.
 */
public final class Gallery {
  private Gallery() {}

  /** Compares an answer with its file, and checks the width of the whole summary. */
  public static void assertIs(String name, TextSummary summary) throws IOException {
    Path file = Path.of("src/test/resources/gallery", name + ".txt");
    assertThat(summary.text().lines()).allMatch(line -> line.length() <= 100);
    String answer =
        summary.unicode(true).truncate(true).brief().replace(System.lineSeparator(), "\n");
    if ("write".equals(System.getProperty("golden"))) {
      Files.createDirectories(file.getParent());
      Files.writeString(file, answer);
    }
    assertThat(answer)
        .as("%s; -Dgolden=write writes it anew", file)
        .isEqualTo(Files.readString(file));
  }
}
