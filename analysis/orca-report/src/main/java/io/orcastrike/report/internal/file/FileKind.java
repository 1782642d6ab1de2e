package io.orcastrike.report.internal.file;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The documents that Orca writes, recognized by their content. A name proves nothing, since other
 * tools write a {@code junit.xml} or a {@code result.json} too.
 */
public enum FileKind {
  JSON("\\{\\s*\"schema\" ?: ?\"orca\\.(result|comparison|capacity)/"),
  PAGE("<!doctype html>.* – Orca</title>"),
  JUNIT(
      "<\\?xml[^>]*>\\s*<testsuite name=\"orca\\.[^>]*>\\s*<properties>\\s*<property name=\"run\""),
  SUMMARY("## [^\n]*\n\\s*" + Pattern.quote(FileKind.SUMMARY_MARK));

  /** Follows the heading of a summary. Markdown does not show it. */
  public static final String SUMMARY_MARK = "[//]: # (Written by Orca)";

  private static final int MAX_BYTES = 64 << 10;

  private final Pattern beginning;

  FileKind(String beginning) {
    this.beginning = Pattern.compile(beginning, Pattern.DOTALL);
  }

  /** Returns the kind of a document, if it has one. */
  static Optional<FileKind> of(String text) {
    return Stream.of(values()).filter(kind -> kind.beginning.matcher(text).lookingAt()).findFirst();
  }

  /** Tells whether a file is such a document. A symbolic link never is. */
  public boolean matches(Path file) throws IOException {
    if (!Files.isRegularFile(file, NOFOLLOW_LINKS)) {
      return false;
    }
    try (InputStream in = Files.newInputStream(file)) {
      String text = new String(in.readNBytes(MAX_BYTES), StandardCharsets.UTF_8);
      return beginning.matcher(text).lookingAt();
    }
  }
}
