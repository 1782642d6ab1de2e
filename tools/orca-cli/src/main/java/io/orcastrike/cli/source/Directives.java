package io.orcastrike.cli.source;

import io.orcastrike.api.internal.TextFiles;
import io.orcastrike.cli.process.CliException;
import io.orcastrike.maven.Coordinates;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * What the line comments before the first class of a source file ask for, in JBang's syntax.
 *
 * @param dependencies the Maven coordinates on //DEPS lines
 * @param files the entries of //FILES lines, each {@code path} or {@code name=path}
 */
record Directives(List<String> dependencies, List<String> files) {
  /** The next comment, or declaration of a package or an import. */
  private static final Pattern HEADER =
      Pattern.compile("\\G\\s*+(//.*|/\\*(?s:.*?)\\*/|(?:package|import)\\s[^;]*;)");

  static Directives in(Path file) throws CliException {
    List<String> header = header(file);
    List<String> dependencies = entries(header, "//DEPS ");
    for (String each : dependencies) {
      if (!Coordinates.isCoordinates(each)) {
        throw CliException.of(
            "//DEPS must name group:artifact:version, was \"%s\"".formatted(each),
            file,
            "a typo",
            "//DEPS com.google.code.gson:gson:2.15.0");
      }
    }
    return new Directives(dependencies, entries(header, "//FILES "));
  }

  private static List<String> header(Path file) throws CliException {
    try {
      return HEADER.matcher(TextFiles.read(file)).results().map(each -> each.group(1)).toList();
    } catch (IllegalArgumentException e) {
      throw new CliException("cannot read the source file: " + e.getMessage());
    } catch (IOException e) {
      throw CliException.of(
          "cannot read the source file: " + e.getMessage(),
          file,
          "no read permission",
          "ls -l " + file);
    }
  }

  private static List<String> entries(List<String> header, String prefix) {
    return header.stream()
        .filter(line -> line.startsWith(prefix))
        .map(line -> line.substring(prefix.length()).replaceFirst("\\s//.*", ""))
        .flatMap(line -> Stream.of(line.strip().split("[ ,]+", -1)))
        .toList();
  }
}
