package io.orcastrike.report;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Compares answers with the files of the gallery. {@code -Dgolden=write} rewrites them. */
public final class Gallery {
  private Gallery() {}

  public static void assertIs(String name, TextSummary summary) {
    Path file = Path.of("src/test/resources/gallery", name + ".txt");
    String text = summary.unicode(true).truncate(true).brief();
    try {
      if ("write".equals(System.getProperty("golden"))) {
        Files.createDirectories(file.getParent());
        Files.writeString(file, text);
      }
      assertThat(text).isEqualToNormalizingNewlines(Files.readString(file));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
