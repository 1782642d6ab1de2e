package io.orcastrike.report;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Function;

/**
 * The final screens of runs, searches and comparisons, stored in {@code src/test/resources/gallery}
 * so that a change of wording shows in a review. {@code -Dgolden=write} regenerates them.
 */
public final class Gallery {
  private Gallery() {}

  /** Compares the screen of a terminal with its file. */
  public static void assertIs(String name, TextSummary summary) throws IOException {
    assertIs(name, summary, TextSummary::brief);
  }

  /** Compares the screen of a terminal, as {@code -v} fills it, with its file. */
  public static void assertVerboseIs(String name, TextSummary summary) throws IOException {
    assertIs(name, summary, TextSummary::text);
  }

  private static void assertIs(
      String name, TextSummary summary, Function<TextSummary, String> shown) throws IOException {
    Path file = Path.of("src/test/resources/gallery", name + ".txt");
    summary.unicode(true).truncate(true).files(List.of(Path.of("report.html")));
    String screen = shown.apply(summary).replace(System.lineSeparator(), "\n");
    if ("write".equals(System.getProperty("golden"))) {
      Files.createDirectories(file.getParent());
      Files.writeString(file, screen);
    }
    assertThat(screen)
        .as("%s; -Dgolden=write writes it anew", file)
        .isEqualTo(Files.readString(file));
    assertThat(screen.lines()).allMatch(line -> line.length() <= 80);
  }
}
