package io.orcastrike.core.loader;

import io.orcastrike.api.Experimental;
import io.orcastrike.spi.TestNotFoundException;
import java.nio.file.Path;
import java.util.List;

/**
 * Fetches the libraries that did not fit in an {@link InlineBundle}. {@code MavenLoader::libraries}
 * is one.
 *
 * <p>Implementations are safe for use by many threads.
 */
@Experimental
@FunctionalInterface
public interface LibraryResolver {
  /** Fetches nothing, so that only tests that the leader sends whole can run. */
  LibraryResolver NONE =
      coordinates -> {
        throw TestNotFoundException.of(
            "no repository is configured",
            String.join(", ", coordinates),
            "no LibraryResolver was given",
            "pass one to Orca.test and to DroneBuilder.acceptInline");
      };

  /**
   * Returns the jars of libraries and their dependencies, in the order of the class path.
   *
   * @param coordinates of each: {@code group:artifact:version}
   * @throws TestNotFoundException saying what is wrong or missing
   */
  List<Path> resolve(List<String> coordinates) throws TestNotFoundException;
}
