package io.orcastrike.cli.source;

import io.orcastrike.cli.process.CliException;
import io.orcastrike.core.loader.AllowListLoader;
import io.orcastrike.core.loader.InlineAddress;
import io.orcastrike.maven.Coordinates;
import io.orcastrike.spi.TestBundle;
import io.orcastrike.spi.TestLoader;
import io.orcastrike.spi.TestNotFoundException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * What {@code --allow} names.
 *
 * @param paths files and folders that exist
 * @param groups group ids
 */
public record AllowedSources(List<Path> paths, List<String> groups) {

  /** Sorts the values into paths and group ids. */
  public static AllowedSources of(List<String> allowed, Path directory) throws CliException {
    List<Path> paths = new ArrayList<>();
    List<String> groups = new ArrayList<>();
    for (String each : allowed) {
      Path path = directory.resolve(each).toAbsolutePath().normalize();
      if (Files.exists(path)) {
        paths.add(path);
      } else if (each.matches("[A-Za-z0-9_-]+(\\.[A-Za-z0-9_-]+)*")
          && !each.endsWith(".jar")
          && !each.endsWith(".java")) {
        groups.add(each);
      } else {
        throw CliException.of(
            "--allow must name an existing file or folder, or a group id",
            path,
            "a wrong path",
            "ls " + path.getParent());
      }
    }
    return new AllowedSources(paths, groups);
  }

  /**
   * Returns a loader for what is allowed. It rejects inline tests.
   *
   * @param files loads files
   * @param maven loads coordinates, and checks their group itself
   */
  public TestLoader loader(TestLoader files, TestLoader maven) {
    String allowed = describe(false);
    TestLoader allowedFiles = AllowListLoader.of(paths, files).describedAs(allowed);
    return new TestLoader() {
      @Override
      public TestBundle find(String test) throws TestNotFoundException {
        return loaderOf(test).find(test);
      }

      @Override
      public void precheck(String test) throws TestNotFoundException {
        loaderOf(test).precheck(test);
      }

      private TestLoader loaderOf(String test) throws TestNotFoundException {
        if (InlineAddress.parse(test).isPresent()) {
          throw new TestNotFoundException(
              "this drone does not accept tests sent by a leader without --accept-inline; it may"
                  + " run "
                  + allowed);
        }
        return Coordinates.isCoordinates(test) ? maven : allowedFiles;
      }
    };
  }

  /** Describes what the drone may run. */
  public String describe(boolean inline) {
    List<String> parts = new ArrayList<>();
    groups.forEach(group -> parts.add("tests of " + group));
    paths.forEach(path -> parts.add("tests from " + path));
    if (inline) {
      parts.add("any test that a leader sends");
    }
    return parts.isEmpty() ? "nothing: see --allow" : String.join(", ", parts);
  }
}
