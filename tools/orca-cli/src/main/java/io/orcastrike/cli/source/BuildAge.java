package io.orcastrike.cli.source;

import io.orcastrike.api.internal.Formats;
import io.orcastrike.maven.PublishedBuild;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Tells how old a published build is, and whether its sources have changed since. */
public final class BuildAge {
  private BuildAge() {}

  /** Names the build and its age. */
  public static String describe(PublishedBuild build, Instant now) {
    return "running %s, built %s ago"
        .formatted(build.coordinates(), rounded(Duration.between(build.time(), now)));
  }

  /**
   * Returns a warning if a source is newer than the build. A folder counts as a source, because
   * only its time shows that a file was deleted.
   *
   * @param sources files and folders, which need not exist
   */
  public static Optional<String> warning(PublishedBuild build, List<Path> sources) {
    List<File> files = new ArrayList<>();
    for (Path source : sources.stream().filter(Files::exists).toList()) {
      try (Stream<Path> tree = Files.walk(source.toRealPath())) {
        tree.map(Path::toFile).filter(file -> !file.isHidden()).forEach(files::add);
      } catch (IOException | UncheckedIOException e) {
        return Optional.of("cannot compare %s with the build: %s".formatted(source, e));
      }
    }
    return files.stream()
        .filter(file -> modified(file).isAfter(build.time()))
        .max(Comparator.comparing(File::isFile).thenComparing(BuildAge::modified))
        .map(
            file ->
                "%s is newer than the build %s; deploy the test again to run your changes"
                    .formatted(file, build.coordinates()));
  }

  /** Returns whole seconds, as in a snapshot's timestamp. */
  private static Instant modified(File file) {
    return Instant.ofEpochMilli(file.lastModified()).truncatedTo(ChronoUnit.SECONDS);
  }

  private static String rounded(Duration age) {
    if (age.toDays() >= 2) {
      return Formats.plural(age.toDays(), "day");
    }
    if (age.toHours() >= 2) {
      return Formats.plural(age.toHours(), "hour");
    }
    return age.toMinutes() >= 2
        ? Formats.plural(age.toMinutes(), "minute")
        : Formats.plural(Math.max(0, age.toSeconds()), "second"); // clocks may differ
  }
}
